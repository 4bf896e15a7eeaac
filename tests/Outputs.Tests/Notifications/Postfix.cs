using System.Diagnostics;
using System.Net.Sockets;
using Massif.Outputs.Tests.Destinations;

namespace Massif.Outputs.Tests.Notifications;

/// <summary>A real Postfix that demands STARTTLS, a login and full names. Dovecot checks passwords and tokens for it.</summary>
internal sealed class Postfix : IAsyncDisposable
{
    public const string Tool = "postfix-master";

    private readonly TemporaryDirectory _files = new();
    private readonly List<Process> _servers = [];

    public Postfix()
    {
        using (var free = new ClosedPort()) Port = free.Number;
        Certificates = new(_files.Path, OwnAddress.Value);
    }

    public int Port { get; }

    public ServerCertificates Certificates { get; }

    /// <param name="next">Gets the mails that Postfix accepts.</param>
    /// <param name="introspectionUrl">Tells whose a token is (RFC 7662).</param>
    public async Task StartAsync(MailServer next, string introspectionUrl)
    {
        var master = Environment.GetEnvironmentVariable("PATH")!.Split(':').Select(folder => Path.Combine(folder, Tool)).First(File.Exists);
        master = File.ResolveLinkTarget(master, returnFinalTarget: true)!.FullName;
        var daemons = Path.GetDirectoryName(master)!;
        WritePostfixFiles(daemons, next);
        WriteDovecotFiles(introspectionUrl);
        const string Prepare = "chmod 755 . && mkdir -p data queue/pid queue/private queue/public && chown mail data queue/p[ru]*";
        Assert.Equal(0, (await Shell.RunAsync("sh", ["-c", Prepare], _files.Path)).Code);
        Start("dovecot", "-F", "-c", _files["dovecot.conf"]);
        Start("env", $"LD_LIBRARY_PATH={daemons}/..", master, "-c", _files.Path, "-s");
        await Wait.UntilAsync(async () =>
        {
            Assert.False(_servers.Exists(server => server.HasExited), Log());
            using var probe = new TcpClient();
            return File.Exists(_files["queue/private/auth"])
                && await Record.ExceptionAsync(() => probe.ConnectAsync(OwnAddress.Value, Port)) is null;
        }, Log);
    }

    public async ValueTask DisposeAsync()
    {
        foreach (var server in _servers)
        {
            server.Kill(entireProcessTree: true);
            await server.WaitForExitAsync();
            server.Dispose();
        }

        _files.Dispose();
    }

    private string Log() => File.ReadAllText(_files["log"]);

    // Each has a session of its own, because it signals its whole process group when it ends.
    private void Start(params string[] command)
    {
        File.AppendAllText(_files["log"], "");
        _servers.Add(Shell.Start("sh", ["-c", "PATH=$PATH:/usr/sbin; exec setsid \"$@\" >>log 2>&1", "sh", .. command], _files.Path));
    }

    private void WritePostfixFiles(string daemons, MailServer next)
    {
        _files.Write("main.cf", $"""
            compatibility_level = 3.6
            daemon_directory = {daemons}
            meta_directory = {_files.Path}
            queue_directory = {_files["queue"]}
            data_directory = {_files["data"]}
            import_environment = MAIL_CONFIG MAIL_LOGTAG LD_LIBRARY_PATH
            maillog_file = /dev/stdout
            mail_owner = mail
            setgid_group = daemon
            myhostname = mail.example.net
            mydestination =
            alias_maps =
            inet_protocols = ipv4
            smtpd_peername_lookup = no
            smtpd_client_event_limit_exceptions = static:all
            smtpd_tls_security_level = encrypt
            smtpd_tls_cert_file = {Certificates.ServerFile}
            smtpd_tls_key_file = {Certificates.KeyFile}
            smtpd_sasl_auth_enable = yes
            smtpd_sasl_type = dovecot
            smtpd_sasl_path = private/auth
            smtpd_helo_required = yes
            smtpd_helo_restrictions = reject_invalid_helo_hostname, reject_non_fqdn_helo_hostname
            smtpd_sender_restrictions = reject_non_fqdn_sender
            smtpd_relay_restrictions = permit_sasl_authenticated, reject
            smtpd_proxy_filter = {OwnAddress.Value}:{next.Port}

            """);
        _files.Write("master.cf", $"""
            {OwnAddress.Value}:{Port} inet n - n - - smtpd
            tlsmgr unix - - n - 1 tlsmgr
            rewrite unix - - n - - trivial-rewrite
            proxymap unix - - n - - proxymap
            postlog unix-dgram n - n - 1 postlogd

            """);

        // Postfix waits for a file that has just been written.
        File.SetLastWriteTimeUtc(_files["main.cf"], DateTime.UtcNow.AddMinutes(-1));
    }

    private void WriteDovecotFiles(string introspectionUrl)
    {
        _files.Write("oauth2.conf", $"""
            introspection_mode = post
            introspection_url = {introspectionUrl}
            username_attribute = username
            active_attribute = active
            active_value = true

            """);
        _files.Write("passwords", $"massif:{{PLAIN}}{MailServer.Password}\n");
        _files.Write("dovecot.conf", $$"""
            base_dir = {{_files["dovecot"]}}
            state_dir = {{_files["dovecot"]}}
            log_path = {{_files["log"]}}
            protocols = none
            ssl = no
            auth_mechanisms = plain xoauth2
            auth_failure_delay = 0
            passdb {
              driver = passwd-file
              mechanisms = plain
              args = {{_files["passwords"]}}
            }
            passdb {
              driver = oauth2
              mechanisms = xoauth2
              args = {{_files["oauth2.conf"]}}
            }
            service auth {
              unix_listener {{_files["queue/private/auth"]}} {
                mode = 0666
              }
              user = root
            }
            service anvil {
              unix_listener anvil-auth-penalty {
                mode = 0
              }
            }

            """);
    }
}
