// A browser does not retry a module that failed to load, for example because the network changed, and the page would stay empty.
addEventListener('error', event => {
  if (event.target instanceof HTMLScriptElement) {
    document.getElementById('main').textContent = 'A file of the console failed to load. The page will reload in a moment.';
    setTimeout(() => location.reload(), 2000);
  }
}, true);
