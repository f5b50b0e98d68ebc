# Counts through the sentinels with redis-rb: sentinel.rb SENTINEL_PORT... Prints the outcome and the time of each command.
require "redis"

$stdout.sync = true
redis = Redis.new(url: "redis://mymaster", sentinels: ARGV.map { |port| { host: "127.0.0.1", port: port.to_i } }, role: :master, timeout: 1)
loop do
  begin
    redis.incr("count:redis-rb")
    puts "redis-rb ok #{(Time.now.to_f * 1000).to_i}"
  rescue StandardError => e
    puts "redis-rb failed #{(Time.now.to_f * 1000).to_i} #{e.message}"
  end
  sleep 0.05
end
