/**
 * Calls a function now, and again after each pause, while the page is visible. A failure does not end that.
 *
 * @param onProblem gets the message of each failure, and an empty text after each success
 * @returns a function that stops it
 */
export function poll(pauseMillis, step, onProblem) {
  let timer = 0;
  let isStopped = false;
  const next = async () => {
    if (!document.hidden) {
      await step().then(() => '', failure => failure.message).then(problem => isStopped || onProblem(problem));
    }
    timer = isStopped ? 0 : setTimeout(next, pauseMillis);
  };
  next();
  return () => {
    isStopped = true;
    clearTimeout(timer);
  };
}
