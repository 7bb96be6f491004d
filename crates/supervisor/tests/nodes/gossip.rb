require "securerandom"

$stdout.sync = true
known = []
lock = Mutex.new

puts "ready #{Process.pid} #{SecureRandom.uuid} #{"text".hash}"
Thread.new do
  loop do
    sleep 0.1
    warn Time.now.to_f
    lock.synchronize { puts "tell #{rand(1000)} #{known.sample}" unless known.empty? }
  end
end
$stdin.each_line(chomp: true) do |value|
  Thread.new do
    sleep rand / 50
    lock.synchronize do
      puts "got #{value}" unless known.include?(value)
      known |= [value]
    end
  end
end
