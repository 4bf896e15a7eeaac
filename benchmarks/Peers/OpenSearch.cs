using System.Diagnostics;
using System.Net.Http.Headers;
using System.Text.Json;
using Massif.Hosting;
using Massif.Provisioning;

namespace Massif.Benchmarks;

/// <summary>One node of the installed OpenSearch, without plugins, on loopback ports and with its data in a temporary directory.</summary>
internal sealed class OpenSearch : IDisposable
{
    /// <summary>The name on the command line, and of the program.</summary>
    public const string Name = "opensearch";

    private const string Nobody = "65534"; // OpenSearch does not run as root.
    private const long HeapMebibytesMax = 4096;
    private static readonly TimeSpan Timeout = TimeSpan.FromMinutes(3);

    private readonly HttpClient _http = HttpClients.Create(Timeout);
    private readonly Uri _url;

    /// <summary>Starts the server.</summary>
    /// <param name="installation">The result of <see cref="Find"/>.</param>
    public OpenSearch((string Home, string Java) installation)
    {
        int port;
        using (var ports = new FreePorts()) port = ports.Next();
        _url = new($"http://127.0.0.1:{port}");
        var directory = Directory.CreateTempSubdirectory("massif-bench-").FullName;
        WriteHome(directory, installation.Home, port);
        var heap = Math.Min(HeapMebibytesMax, GC.GetGCMemoryInfo().TotalAvailableMemoryBytes / 4 / 1048576);
        string[] agent = Directory.Exists(Path.Combine(installation.Home, "agent"))
            ? ["-javaagent:agent/opensearch-agent.jar"]
            : ["-Djava.security.manager=allow"]; // Version 2 uses the security manager instead.
        string[] user = Environment.IsPrivilegedProcess ? ["setpriv", $"--reuid={Nobody}", $"--regid={Nobody}", "--clear-groups"] : [];
        Server = new(Name, directory,
        [
            .. user, installation.Java, $"-Xms{heap}m", $"-Xmx{heap}m", "-XX:+UseG1GC", "-XX:G1ReservePercent=25",
            "-XX:InitiatingHeapOccupancyPercent=30", "--add-modules=jdk.incubator.vector", .. agent, $"-Duser.home={directory}",
            $"-Djava.io.tmpdir={directory}/temp", $"-Dopensearch.path.home={directory}", $"-Dopensearch.path.conf={directory}/config",
            "-Dopensearch.distribution.type=tar", "-cp", "lib/*", "org.opensearch.bootstrap.OpenSearch",
        ]);
    }

    /// <summary>Gets its process.</summary>
    public PeerProcess Server { get; }

    /// <summary>Returns the directory of the installation, and the Java runtime for it.</summary>
    /// <exception cref="BenchException">One of them is missing.</exception>
    public static (string Home, string Java) Find()
    {
        var program = PeerProcess.Find(Name)
            ?? throw new BenchException($"{Name} is not on the PATH; install OpenSearch and add its bin directory");
        var script = File.ResolveLinkTarget(program, returnFinalTarget: true)?.FullName ?? program;
        var home = Path.GetFullPath("..", Path.GetDirectoryName(script)!);
        if (!Directory.Exists(Path.Combine(home, "modules")))
            throw new BenchException($"{program} is not part of an OpenSearch installation: {home} has no modules directory");
        string?[] runtimes =
        [
            Environment.GetEnvironmentVariable("OPENSEARCH_JAVA_HOME"),
            Path.Combine(home, "jdk"),
            Path.GetFullPath("../../lib/jvm", home), // The layout of conda.
            Environment.GetEnvironmentVariable("JAVA_HOME"),
        ];
        var java = runtimes.OfType<string>().Select(runtime => Path.Combine(runtime, "bin", "java")).FirstOrDefault(File.Exists);
        return (home, java ?? PeerProcess.Find("java") ?? throw new BenchException($"{Name} needs Java; set OPENSEARCH_JAVA_HOME"));
    }

    /// <summary>Waits until the server accepts requests.</summary>
    /// <exception cref="BenchException">It did not start.</exception>
    public async Task WaitUntilReadyAsync(CancellationToken cancel)
    {
        for (var watch = Stopwatch.StartNew(); !Server.HasExited && watch.Elapsed < Timeout; await Task.Delay(250, cancel))
        {
            try
            {
                using var response = await _http.GetAsync(new Uri(_url, "_cluster/health?wait_for_status=green&timeout=1s"), cancel);
                if (response.IsSuccessStatusCode) return;
            }
            catch (HttpRequestException)
            {
                // It does not listen yet.
            }
        }

        throw new BenchException($"{Name} did not start: {Server.LastWords()}");
    }

    /// <summary>Sends a request with a JSON body, and returns the response.</summary>
    /// <exception cref="BenchException">The request failed.</exception>
    public async Task<JsonElement> SendAsync(HttpMethod method, string path, ReadOnlyMemory<byte> body, CancellationToken cancel)
    {
        using var request = new HttpRequestMessage(method, new Uri(_url, path)) { Content = new ReadOnlyMemoryContent(body) };
        request.Content.Headers.ContentType = new MediaTypeHeaderValue("application/json");
        try
        {
            using var response = await _http.SendAsync(request, cancel);
            var text = await response.Content.ReadAsStringAsync(cancel);
            return response.IsSuccessStatusCode
                ? JsonElement.Parse(text)
                : throw new BenchException($"{Name} rejected {path} with HTTP {(int)response.StatusCode}: {text}");
        }
        catch (Exception failure) when (failure is HttpRequestException or TaskCanceledException && !cancel.IsCancellationRequested)
        {
            throw new BenchException($"{Name} does not respond: {failure.Message} {Server.LastWords()}");
        }
    }

    /// <inheritdoc />
    public void Dispose()
    {
        _http.Dispose();
        Server.Dispose();
    }

    /// <summary>Builds a home directory that links to the installed code, so that the installation stays untouched.</summary>
    private static void WriteHome(string directory, string installed, int port)
    {
        foreach (var name in (string[])["config", "data", "temp", "plugins"]) Directory.CreateDirectory(Path.Combine(directory, name));
        File.WriteAllText(Path.Combine(directory, "config", "opensearch.yml"), $"""
            discovery.type: single-node
            network.host: 127.0.0.1
            http.port: {port}
            transport.port: 0
            cluster.routing.allocation.disk.threshold_enabled: false
            """);
        File.WriteAllText(Path.Combine(directory, "config", "log4j2.properties"), """
            appender.console.type = Console
            appender.console.name = console
            rootLogger.level = warn
            rootLogger.appenderRef.console.ref = console
            """);
        if (Environment.IsPrivilegedProcess)
        {
            using var chown = Process.Start("chown", ["-R", $"{Nobody}:{Nobody}", directory]);
            chown.WaitForExit();
        }

        foreach (var name in ((string[])["lib", "modules", "agent"]).Where(name => Directory.Exists(Path.Combine(installed, name))))
            Directory.CreateSymbolicLink(Path.Combine(directory, name), Path.Combine(installed, name));
    }
}
