# Sinatra, asked as a server asks it; and Nokogiri.
ENV["APP_ENV"] = "production"
require "json"
require "nokogiri"
require "sinatra/base"
require "stringio"

class App < Sinatra::Base
  set :greeting, "Hello"
  disable :dump_errors
  configure(:development) { set :greeting, "Hi" }
  helpers { def loud(text) = text.upcase }
  template(:layout) { "<main><%= yield %></main>\n" }
  template(:list) { "<% items.each do |item| %>\n<li><%= item %> <%= @who %></li>\n<% end %>\n" }
  before { @who = params[:who] || "world" }
  before("/admin/*") { halt 401, "who are you?" }
  after { headers "X-Seen" => "yes" if request.post? }
  get("/") { "#{settings.greeting} #{loud @who}" }
  get("/hi/:name") { |name| name == "next" ? pass : "#{name} #{params.inspect}" }
  get("/hi/*") { params["splat"].inspect }
  get("/files/*.*") { |path, ending| [path, "+", ending] }
  get(%r{/n/(\d+)}) { params[:captures].inspect }
  get("/list") { erb :list, locals: { items: [1, 2] } }
  get("/old") { redirect "/" }
  get("/none") { 204 }
  get("/three") { [201, { "Content-Type" => "text/plain" }, ["made"]] }
  get("/broken") { raise "broken" }
  get("/early") { return "early" }
  get("/key") { {}.fetch(:k) }
  post("/form") { "#{params[:user][:name]} #{params[:tags]}" }
  error(KeyError) { "no key: #{env["sinatra.error"].message}" }

  post "/json" do
    content_type :json
    status 201
    JSON.parse(request.body.read).merge(url: request.url).to_json
  end
end

def ask(verb, target, body = "", type = nil)
  path, query = target.split("?")
  env = { "REQUEST_METHOD" => verb, "SCRIPT_NAME" => "", "PATH_INFO" => path, "QUERY_STRING" => query.to_s, "HTTP_HOST" => "web:81" }
  env.merge!("SERVER_PROTOCOL" => "HTTP/1.1", "rack.url_scheme" => "http", "rack.input" => StringIO.new(body), "rack.errors" => $stderr)
  env["CONTENT_TYPE"] = type if type
  status, headers, parts = App.call(env)
  puts "#{verb} #{target}: #{status} #{headers.to_a.sort.map { |pair| pair.join("=") }.join(" ")}"
  parts.each { |part| p part }
end

%w[/ /?who=k%C3%A9+m /hi/a%20b?x=1 /hi/next /hi//a/../b /files/a/b.txt /n/12 /admin/x /list /old /none /three /broken /early /key /nosuch].each { |target| ask "GET", target }
ask "HEAD", "/"
ask "POST", "/form", "user[name]=kim&tags[]=a&tags[]=b", "application/x-www-form-urlencoded"
ask "POST", "/json?q", '{"a":1}', "application/json"

page = Nokogiri::HTML(<<~PAGE)
  <!doctype html><html><head><title>A &amp; B</title></head><body><!-- <a href="no"> -->
  <ul id=menu><li class="one first"><a href="/a?x=1&amp;y">One <b>1</b></a><li><A HREF='b'><img src=i></a></ul><p><a name=n>two</a>
PAGE
p page.title, page.css("a").map { |link| [link["href"], link.text] }, page.css("a[href]").size, page.css("#menu > li.first b, p a").text, page.at_css("table")
