using System.Diagnostics;

namespace Massif.Packaging.Tests;

/// <summary>Machines in 10.0.0.0/16 on a bridge without a route outside. https://packages.example/massif serves the packages.</summary>
internal sealed class DebianNetwork(string packages) : IAsyncDisposable
{
    private const string ServerAddress = "10.0.255.1";

    private const string Serve = $"""
        cd "$1"
        ip link add bridge0 type bridge && ip address add {ServerAddress}/16 dev bridge0 && ip link set bridge0 up
        openssl req -x509 -newkey rsa:2048 -nodes -subj /CN=packages.example -addext subjectAltName=DNS:packages.example \
          -keyout key.pem -out server.crt 2>log
        mkdir -p www/debian && ln -s "$2" www/massif && cp "$3"/var/cache/apt/archives/*.deb www/debian
        (cd www/debian && apt-ftparchive packages . >Packages)
        cd www
        exec python3 -uc '
        import http.server, socketserver, ssl
        server = socketserver.ThreadingTCPServer(("{ServerAddress}", 443), http.server.SimpleHTTPRequestHandler)
        tls = ssl.SSLContext(ssl.PROTOCOL_TLS_SERVER)
        tls.load_cert_chain("../server.crt", "../key.pem")
        server.socket = tls.wrap_socket(server.socket, server_side=True)
        print("ready")
        server.serve_forever()' 2>../log
        """;

    private const string Connect = $"""
        nsenter -t "$1" -n ip link add "port$2" up master bridge0 type veth peer name eth0 netns "$2"
        nsenter -t "$2" -n sh -ec "ip address add $3/16 dev eth0; ip link set eth0 up"
        cat "$5" >>"$4/etc/ssl/certs/ca-certificates.crt"
        printf '127.0.0.1 localhost\n{ServerAddress} packages.example\n' >"$4/etc/hosts"
        echo 'deb [trusted=yes] https://packages.example/debian ./' >"$4/etc/apt/sources.list"
        """;

    private readonly TemporaryDirectory _directory = new();
    private Process? _server;

    /// <summary>Gets the machines by address.</summary>
    public Dictionary<string, DebianMachine> Machines { get; } = [];

    public async Task<DebianMachine> AddAsync(string address)
    {
        if (_server is null)
        {
            var root = await DebianMachine.RootAsync();
            _server = Shell.Start("unshare", ["--net", "sh", "-ec", Serve, "sh", _directory.Path, packages, root]);
            if (await _server.StandardOutput.ReadLineAsync().WaitAsync(Wait.Hang) != "ready")
                Assert.Fail($"The web server did not start: {await _server.StandardError.ReadToEndAsync()}");
        }

        var machine = Machines[address] = await DebianMachine.BootAsync(packages);
        await Bash.RunAsync(Connect, $"{_server.Id}", machine.Init, address, machine.Root, _directory["server.crt"]);
        await machine.RunAsync($"""
            hostname host-{address.Replace('.', '-')}
            echo "{address} $(hostname)" >>/etc/hosts
            echo force-unsafe-io >/etc/dpkg/dpkg.cfg.d/quick
            apt-get update
            apt-get install -y curl
            """);
        return machine;
    }

    public async ValueTask DisposeAsync()
    {
        foreach (var machine in Machines.Values) await machine.DisposeAsync();
        _server?.Kill();
        if (_server is not null) await _server.WaitForExitAsync();
        _server?.Dispose();
        _directory.Dispose();
    }
}
