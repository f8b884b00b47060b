# Methods of the core, and the standard library.
require "base64"
require "digest"
require "erb"
require "json"
require "set"
require "time"
require "uri"
s = "  Hello, wörld  "
p s.strip, s.size, s.bytesize, s.strip[0], s.strip[-3..], s.strip[1, 3], s[/w\S+/], s.index("l"), s.split, s.upcase, s.reverse
p "a,b,,c,,".split(","), "a,b,c".split(",", 2), "a1b22".split(/(\d+)/), "abc".split(""), "a\nb\n".lines, "x\n".chomp
p "hello".sub("l", "L"), "hello".gsub(/(l+)o/, '<\1>'), "hello".gsub(/[eo]/) { $&.upcase }, "a-b".tr("a-c", "A-C"), "a=1 b=2".scan(/(\w)=(\d)/)
p "ab".center(6, "*"), "5".rjust(3, "0"), "az".succ, "12abc".to_i, "1.5x".to_f, "ff".hex, "hello world".capitalize, "a\tb\e\"\#{".inspect
p "%05d|%-6s|%6.2f|%x|%+d|%s|%%" % [42, "ab", 3.14159, 255, 3, :a], format("%<a>d %{b}", a: 1, b: 2), "%.0f %.1f" % [2.5, 0.25]
found = "on 2024-05".match(/(?<year>\d+)-(?<month>\d+)/)
p found, found[:year], found.pre_match, "a\nb" =~ /^b$/, "ab".match?(/\Ab/), "x".start_with?("x"), :a <=> :b, :"a b"
a = [5, 3, 8, 1]
p a.sort, a.max, a.min(2), a.sum, a.first(2), a.last, a[1..], a[-2, 2], a[9], a.rotate, a.include?(3), a.index(8), a - [3], a * ","
p a.each_slice(3).to_a, a.each_cons(3).to_a, a.partition(&:odd?), a.group_by(&:odd?), a.zip(a.reverse), a.sort_by { |n| -n }
p a.each_with_index.map { |n, i| n * i }, a.map.with_index(1) { |n, i| [i, n] }.to_h, a.each_with_object([]) { |n, all| all.unshift(n) }
p [1, [2, [nil, 2]]].flatten.compact.uniq, %w[a b a].tally, a.reduce(1) { |x, n| x * n }, a.take_while { |n| n > 2 }, [[1, 2], [3, 4]].transpose
a[6] = 0
a[0, 2] = [7]
p a, a.pop, a.shift, a.delete(nil), a.push(2).insert(1, 9), Array.new(2) { |i| i * i }, [1, 2] <=> [1, 3], [nil].any?, [].all?
h = { b: 2, a: 1 }
p h.merge(c: 3), h.map { |k, v| [k, v * 2] }, h.select { |_, v| v > 1 }, h.sort.to_h, h.transform_values(&:to_s), h.min_by { |_, v| v }
p h.fetch(:z, 0), h.dig(:a), h.key?(:b), h.invert, h.sum { |_, v| v }, h.count { |_, v| v > 0 }, h == { a: 1, b: 2 }, h.delete(:a), h
p (1..10).step(3).to_a, (1...4).to_a, ("a".."e").to_a.join, (1..3).sum, 1.upto(3).to_a, 3.times.map { |i| i }, 10.downto(8).to_a
p 2.5.round, -2.5.round, 3.14159.round(2), 1234.round(-2), 2.7.floor, -2.1.ceil, 7.fdiv(2), 255.to_s(2), 12.gcd(18), 5.clamp(1, 3), 0.1 + 0.2, 2**0.5
p Set[1, 2] | [2, 3], [1, 1].to_set.size
t = Time.utc(2024, 2, 29, 13, 5, 9)
p t, t.to_i, (t + 86_400).strftime("%a %-d %b %Y %I:%M %p %j"), t.iso8601, t.httpdate, t - Time.utc(2024, 2, 29)
data = JSON.parse('{"a": [1, 2.0, -3e2, null, true], "b": {"c": "x\n\u00e9"}}')
p data, JSON.parse('{"k": []}', symbolize_names: true), data.to_json, [:a, t].to_json, (JSON.parse("{a}") rescue $!.class)
puts JSON.pretty_generate(data.merge("e" => {}, "f" => []))
u = URI("http://kim:pw@host:81/a/b?q=1#f")
p [u.scheme, u.user, u.password, u.host, u.port, u.path, u.query, u.request_uri, u.to_s], URI.encode_www_form(a: "b c&é")
p %w[c ../d /e ?x #y //other/z https://o/ ./].map { |other| URI.join("http://h/a/b", other).to_s }, URI.join("http://h", "x")
name = "<b>"
puts ERB.new("<% 2.times do |i| -%>\n<%= i %> <%= ERB::Util.h name %>\n<% end -%>\n", trim_mode: "-").result(binding)
p Base64.encode64("héllo"), Base64.decode64("aGk="), File.join("a/", "/b"), File.basename("/a/b.rb", ".*"), File.dirname("/a"), File.extname("a.tar.gz")
p Digest::MD5.hexdigest("é"), Digest::SHA1.hexdigest(""), "#{Digest::SHA2.new.update("a") << "b"}"
p File.expand_path("../c", "/a/b"), ENV.fetch("NOSUCH", "none"), ENV["NOSUCH"].to_i
require "stringio"
io = StringIO.new("a--b,c\r\nd\ne")
p io.gets("--"), io.gets(",", chomp: true), io.gets(chomp: true), io.gets(nil), io.gets
