/**
 * The default configuration of the httpd images. It has the real file's directives in the same order,
 * including those commented out with `#`, which users enable with an editor or `sed`. The comments are our
 * own.
 */

/** The Apache modules in the order of httpd.conf. A `+` marks those that are loaded by default. */
const MODULES = `
+mpm_event mpm_prefork mpm_worker +authn_file authn_dbm authn_anon authn_dbd authn_socache
+authn_core +authz_host +authz_groupfile +authz_user authz_dbm authz_owner authz_dbd +authz_core
authnz_ldap authnz_fcgi +access_compat +auth_basic auth_form auth_digest allowmethods isapi
file_cache cache cache_disk cache_socache socache_shmcb socache_dbm socache_memcache socache_redis
watchdog macro dbd bucketeer dumpio echo example_hooks case_filter case_filter_in example_ipc
buffer data ratelimit +reqtimeout ext_filter request include +filter reflector substitute sed
charset_lite deflate xml2enc proxy_html brotli +mime ldap +log_config log_debug log_forensic logio
lua +env mime_magic cern_meta expires +headers ident usertrack unique_id +setenvif +version
remoteip proxy proxy_connect proxy_ftp proxy_http proxy_fcgi proxy_scgi proxy_uwsgi proxy_fdpass
proxy_wstunnel proxy_ajp proxy_balancer proxy_express proxy_hcheck session session_cookie
session_crypto session_dbd slotmem_shm slotmem_plain ssl optional_hook_export optional_hook_import
optional_fn_import optional_fn_export dialup http2 proxy_http2 md lbmethod_byrequests
lbmethod_bytraffic lbmethod_bybusyness lbmethod_heartbeat +unixd heartbeat heartmonitor dav +status
+autoindex asis info suexec cgid cgi dav_fs dav_lock vhost_alias negotiation +dir imagemap actions
speling userdir +alias rewrite
`
  .trim()
  .split(/\s+/);

const nameOf = (module: string) => module.replace('+', '');

/** The file names of Apache's modules, except for `mod_isapi`, which exists only on Windows. */
export const MODULE_FILES: readonly string[] = MODULES.map(nameOf)
  .filter((name) => name !== 'isapi')
  .map((name) => `mod_${name}.so`);

const loadLine = (module: string) => {
  const name = nameOf(module);
  return `${module.startsWith('+') ? '' : '#'}LoadModule ${name}_module modules/mod_${name}.so`;
};
/** The MPM in use determines which of the two CGI modules runs scripts. */
const CGI = `<IfModule !mpm_prefork_module>
	${loadLine('cgid')}
</IfModule>
<IfModule mpm_prefork_module>
	${loadLine('cgi')}
</IfModule>`;

const LOADS = MODULES.filter((name) => name !== 'cgi')
  .map((name) => (name === 'cgid' ? CGI : loadLine(name)))
  .join('\n');

export const HTTPD_CONF = `#
# Main configuration of the Apache HTTP server. Every directive is described at
# <URL:http://httpd.apache.org/docs/2.4/mod/directives.html>.
#
# Names of files that do not begin with "/" are looked for below ServerRoot.
#
ServerRoot "/usr/local/apache2"

#
# Where files that keep processes apart are put.
#
# Mutex default:logs

#
# Ports, and addresses if it should not be all of them.
#
#Listen 12.34.56.78:80
Listen 80

#
# Modules. What a directive belongs to has to be loaded before it is used.
#
${LOADS}

<IfModule unixd_module>
#
# Who the processes that answer requests run as.
#
User www-data
Group www-data

</IfModule>

#
# The main server: it answers what no <VirtualHost> does, and its settings are
# the ones that virtual hosts begin with.
#

#
# An address for people, shown on some error pages.
#
ServerAdmin you@example.com

#
# The name and port that the server gives for itself.
#
#ServerName www.example.com:80

#
# Nothing of the disk is served that is not allowed further down.
#
<Directory />
    AllowOverride none
    Require all denied
</Directory>

#
# The folder with the site.
#
DocumentRoot "/usr/local/apache2/htdocs"
<Directory "/usr/local/apache2/htdocs">
    #
    # "Indexes" shows what lies in folders without an index page.
    #
    Options Indexes FollowSymLinks

    #
    # What .htaccess files may change: "All", "None", or some of
    # FileInfo, AuthConfig, Limit, Indexes and Options.
    #
    AllowOverride None

    #
    # Who may come in.
    #
    Require all granted
</Directory>

#
# The file that answers for its folder.
#
<IfModule dir_module>
    DirectoryIndex index.html
</IfModule>

#
# Settings and passwords that lie in the site are not for visitors.
#
<Files ".ht*">
    Require all denied
</Files>

#
# Errors go to the container's standard error.
#
ErrorLog /proc/self/fd/2

#
# debug, info, notice, warn, error, crit, alert or emerg.
#
LogLevel warn

<IfModule log_config_module>
    #
    # Forms of lines that CustomLog can name.
    #
    LogFormat "%h %l %u %t \\"%r\\" %>s %b \\"%{Referer}i\\" \\"%{User-Agent}i\\"" combined
    LogFormat "%h %l %u %t \\"%r\\" %>s %b" common

    <IfModule logio_module>
      # With the bytes that came and went.
      LogFormat "%h %l %u %t \\"%r\\" %>s %b \\"%{Referer}i\\" \\"%{User-Agent}i\\" %I %O" combinedio
    </IfModule>

    #
    # Requests go to the container's standard output.
    #
    CustomLog /proc/self/fd/1 common

    #
    # Or to a file, and with more in each line.
    #
    #CustomLog "logs/access_log" combined
</IfModule>

<IfModule alias_module>
    #
    # Pages that have moved:
    # Redirect permanent /foo http://www.example.com/bar

    #
    # Folders elsewhere on the disk, which need a <Directory> of their own:
    # Alias /webpath /full/filesystem/path

    #
    # Programs that make pages.
    #
    ScriptAlias /cgi-bin/ "/usr/local/apache2/cgi-bin/"

</IfModule>

<IfModule cgid_module>
    #
    # The socket of the process that starts such programs.
    #
    #Scriptsock cgisock
</IfModule>

<Directory "/usr/local/apache2/cgi-bin">
    AllowOverride None
    Options None
    Require all granted
</Directory>

<IfModule headers_module>
    #
    # Programs would take this header for a setting of their own.
    #
    RequestHeader unset Proxy early
</IfModule>

<IfModule mime_module>
    #
    # Media types by the endings of files.
    #
    TypesConfig conf/mime.types

    #
    # Further ones, and other ones.
    #
    #AddType application/x-gzip .tgz
    #
    #AddEncoding x-compress .Z
    #AddEncoding x-gzip .gz .tgz
    #
    AddType application/x-compress .Z
    AddType application/x-gzip .gz .tgz

    #
    # Programs outside of ScriptAlias; their folders need "Options ExecCGI".
    #
    #AddHandler cgi-script .cgi

    #AddHandler type-map var

    #
    # Pages with directives for the server in them.
    #
    #AddType text/html .shtml
    #AddOutputFilter INCLUDES .shtml
</IfModule>

#
# Media types by what is in a file.
#
#MIMEMagicFile conf/magic

#
# Pages for errors: a text, a path of this server, or another address.
#
#ErrorDocument 500 "The server made a boo boo."
#ErrorDocument 404 /missing.html
#ErrorDocument 404 "/cgi-bin/missing_handler.pl"
#ErrorDocument 402 http://www.example.com/subscription_info.html
#

#
# How many parts of a file one request may ask for.
#
#MaxRanges unlimited

#
# How files are read; both are better off where they lie on another machine.
#
#EnableMMAP off
#EnableSendfile on

# More settings, each for one purpose.

# Processes and threads
#Include conf/extra/httpd-mpm.conf

# Error pages in many languages
#Include conf/extra/httpd-multilang-errordoc.conf

# Folders with icons
#Include conf/extra/httpd-autoindex.conf

# Languages
#Include conf/extra/httpd-languages.conf

# Sites of the machine's users
#Include conf/extra/httpd-userdir.conf

# What the server is doing
#Include conf/extra/httpd-info.conf

# Virtual hosts
#Include conf/extra/httpd-vhosts.conf

# The manual
#Include conf/extra/httpd-manual.conf

# Files that visitors may write
#Include conf/extra/httpd-dav.conf

# Time limits and the like
#Include conf/extra/httpd-default.conf

# Links in pages of servers behind this one
<IfModule proxy_html_module>
Include conf/extra/proxy-html.conf
</IfModule>

# https
#Include conf/extra/httpd-ssl.conf
<IfModule ssl_module>
SSLRandomSeed startup builtin
SSLRandomSeed connect builtin
</IfModule>
`;

const VHOSTS = `# Virtual hosts: the first one answers for names that none of them has.
#
<VirtualHost *:80>
    ServerAdmin webmaster@dummy-host.example.com
    DocumentRoot "/usr/local/apache2/docs/dummy-host.example.com"
    ServerName dummy-host.example.com
    ServerAlias www.dummy-host.example.com
    ErrorLog "logs/dummy-host.example.com-error_log"
    CustomLog "logs/dummy-host.example.com-access_log" common
</VirtualHost>

<VirtualHost *:80>
    ServerAdmin webmaster@dummy-host2.example.com
    DocumentRoot "/usr/local/apache2/docs/dummy-host2.example.com"
    ServerName dummy-host2.example.com
    ErrorLog "logs/dummy-host2.example.com-error_log"
    CustomLog "logs/dummy-host2.example.com-access_log" common
</VirtualHost>
`;

const DEFAULT = `# Time limits and what the server tells of itself.
#
Timeout 60
KeepAlive On
MaxKeepAliveRequests 100
KeepAliveTimeout 5
UseCanonicalName Off
AccessFileName .htaccess
ServerTokens Full
ServerSignature Off
HostnameLookups Off
<IfModule reqtimeout_module>
  RequestReadTimeout header=20-40,MinRate=500 body=20,MinRate=500
</IfModule>
`;

const MPM = `# Processes and threads.
#
<IfModule !mpm_netware_module>
    PidFile "logs/httpd.pid"
</IfModule>
<IfModule mpm_prefork_module>
    StartServers             5
    MinSpareServers          5
    MaxSpareServers         10
    MaxRequestWorkers      250
    MaxConnectionsPerChild   0
</IfModule>
<IfModule mpm_event_module>
    StartServers             3
    MinSpareThreads         75
    MaxSpareThreads        250
    ThreadsPerChild         25
    MaxRequestWorkers      400
    MaxConnectionsPerChild   0
</IfModule>
`;

const SSL = `# https, with a certificate and its key that are to be put into conf.
#
Listen 443
SSLCipherSuite HIGH:MEDIUM:!MD5:!RC4:!3DES
SSLProxyCipherSuite HIGH:MEDIUM:!MD5:!RC4:!3DES
SSLHonorCipherOrder on
SSLProtocol all -SSLv3
SSLProxyProtocol all -SSLv3
SSLPassPhraseDialog  builtin
SSLSessionCache        "shmcb:/usr/local/apache2/logs/ssl_scache(512000)"
SSLSessionCacheTimeout  300

<VirtualHost _default_:443>
DocumentRoot "/usr/local/apache2/htdocs"
ServerName www.example.com:443
ServerAdmin you@example.com
ErrorLog /proc/self/fd/2
TransferLog /proc/self/fd/1
SSLEngine on
SSLCertificateFile "/usr/local/apache2/conf/server.crt"
#SSLCertificateFile "/usr/local/apache2/conf/server-dsa.crt"
SSLCertificateKeyFile "/usr/local/apache2/conf/server.key"
#SSLCertificateChainFile "/usr/local/apache2/conf/server-ca.crt"
CustomLog /proc/self/fd/1 \\
          "%t %h %{SSL_PROTOCOL}x %{SSL_CIPHER}x \\"%r\\" %b"
</VirtualHost>
`;

/** Apache's configuration files in conf/extra, as pairs of file name and contents. */
export const EXTRA_CONFS: readonly (readonly [string, string])[] = [
  ['httpd-vhosts.conf', VHOSTS],
  ['httpd-default.conf', DEFAULT],
  ['httpd-mpm.conf', MPM],
  ['httpd-ssl.conf', SSL],
];
