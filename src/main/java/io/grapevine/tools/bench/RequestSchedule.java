package io.grapevine.tools.bench;

/** When the requests of one connection are due. Times are those of {@link System#nanoTime}. */
sealed interface RequestSchedule {

    /** When the request with this number is due, if it was not sent before {@code nowNanos}. */
    long dueNanos(long number, long nowNanos);

    /** How many requests are due before a time, whether or not they could be sent. */
    long countBefore(long nanos);

    /** A closed loop: the next request is due as soon as the connection can send it. */
    record FlatOut() implements RequestSchedule {

        @Override
        public long dueNanos(long number, long nowNanos) {
            return nowNanos;
        }

        @Override
        public long countBefore(long nanos) {
            return 0;
        }
    }

    /**
     * An open loop: requests are due at a fixed rate, however slowly the earlier ones are answered. Requests are numbered
     * across all connections, and each connection sends every n-th one.
     *
     * @param startNanos when request 0 is due
     * @param rate requests per second of all connections together
     * @param first number of this connection's first request
     * @param step distance between the numbers of two of its requests
     */
    record AtRate(long startNanos, double rate, int first, int step) implements RequestSchedule {

        /** The schedule of one connection. The connections take turns, so that together they keep an even rate. */
        static AtRate ofConnection(int number, LoadLevel pressure, long startNanos) {
            return new AtRate(startNanos, pressure.rate(), number, pressure.connections());
        }

        /** The schedule of all connections together. */
        static AtRate ofAll(LoadLevel pressure, long startNanos) {
            return new AtRate(startNanos, pressure.rate(), 0, 1);
        }

        @Override
        public long dueNanos(long number, long nowNanos) {
            return startNanos + Math.round((first + (double) number * step) * 1e9 / rate);
        }

        @Override
        public long countBefore(long nanos) {
            double numbers = (nanos - startNanos) * (rate / 1e9);
            long count = Math.max(0, (long) ((numbers - first) / step) - 1);
            while (dueNanos(count, nanos) - nanos < 0) {
                count++;
            }
            return count;
        }
    }
}
