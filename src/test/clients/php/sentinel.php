<?php
// Counts through the sentinels with Predis: php sentinel.php SENTINEL_PORT... Prints the outcome and the time of each command.

error_reporting(E_ERROR);
require 'Predis/autoload.php';

$timeouts = ['timeout' => 1, 'read_write_timeout' => 1];
$sentinels = array_map(fn ($port) => ['host' => '127.0.0.1', 'port' => (int) $port] + $timeouts, array_slice($argv, 1));
while (true) {
    // As a web application does, which has a client for each request. Predis never returns to a sentinel that has failed once.
    $redis = new Predis\Client($sentinels, ['replication' => 'sentinel', 'service' => 'mymaster', 'parameters' => $timeouts]);
    try {
        for ($i = 0; $i < 20; $i++) {
            $redis->incr('count:predis');
            echo 'Predis ok ', (int) (microtime(true) * 1000), "\n";
            usleep(50000);
        }
    } catch (Exception $e) {
        echo 'Predis failed ', (int) (microtime(true) * 1000), ' ', $e->getMessage(), "\n";
        usleep(50000);
    }
}
