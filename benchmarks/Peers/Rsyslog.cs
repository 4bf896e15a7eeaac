using System.Diagnostics;
using System.Globalization;
using System.Net;
using System.Net.Sockets;
using Massif.Provisioning;

namespace Massif.Benchmarks;

/// <summary>A process of the installed rsyslog. It writes each line as received to a file in a temporary directory.</summary>
internal sealed class Rsyslog : IDisposable
{
    /// <summary>The name on the command line.</summary>
    public const string Name = "rsyslog";

    private const string Program = "rsyslogd";
    private static readonly TimeSpan StartTime = TimeSpan.FromSeconds(10);

    private readonly string _directory;

    private Rsyslog(string directory, PeerProcess server, IPEndPoint listener) =>
        (_directory, Server, Listener) = (directory, server, listener);

    /// <summary>Gets its process.</summary>
    public PeerProcess Server { get; }

    /// <summary>Gets the address of its only input.</summary>
    public IPEndPoint Listener { get; }

    /// <summary>Gets the length of the file that it writes.</summary>
    public long WrittenBytes => File.Exists(WrittenIn(_directory)) ? new FileInfo(WrittenIn(_directory)).Length : 0;

    /// <summary>Returns the path of the program.</summary>
    /// <exception cref="BenchException">It is not installed.</exception>
    public static string Find()
    {
        // Daemons are in sbin, which is not in the PATH of a user on some systems.
        return PeerProcess.Find(Program, "/usr/sbin", "/usr/local/sbin")
            ?? throw new BenchException(
                $"{Program} is not installed; on Debian and Ubuntu: apt-get install rsyslog rsyslog-gnutls rsyslog-relp");
    }

    /// <summary>Starts it with one input.</summary>
    public static Rsyslog Start(string program, IngestWay way)
    {
        var (directory, listener) = (Directory.CreateTempSubdirectory("massif-bench-").FullName, FreeAddress());
        var file = Path.Combine(directory, "rsyslog.conf");
        File.WriteAllText(file, Configuration(way, listener, directory));
        return new(directory, new(Name, directory, [program, "-n", "-f", file, "-i", Path.Combine(directory, "pid")]), listener);
    }

    /// <summary>Connects as soon as it listens.</summary>
    /// <exception cref="BenchException">It does not listen.</exception>
    public async Task<T> ConnectAsync<T>(Func<T> connect, CancellationToken cancel)
    {
        for (var watch = Stopwatch.StartNew(); ; await Task.Delay(50, cancel))
        {
            try
            {
                return connect();
            }
            catch (SocketException) when (!Server.HasExited && watch.Elapsed < StartTime)
            {
                // It does not listen yet.
            }
            catch (Exception failure) when (failure is SocketException or IOException)
            {
                throw new BenchException($"{Program} did not start: {failure.Message} {Server.LastWords()}");
            }
        }
    }

    /// <inheritdoc />
    public void Dispose() => Server.Dispose();

    /// <summary>Uses a template that writes each line as received, so that the length of the file counts the lines.</summary>
    private static string Configuration(IngestWay way, IPEndPoint listener, string directory)
    {
        var (certificate, key) = way.HasTls ? BenchCertificate.Write(directory) : default;
        var files = way.HasTls
            ? $"""DefaultNetstreamDriverCAFile="{certificate}" DefaultNetstreamDriverCertFile="{certificate}" """
                + $"""DefaultNetstreamDriverKeyFile="{key}" """
            : "";
        var input = way.RsyslogModule.Split('"')[1];
        return string.Create(
            CultureInfo.InvariantCulture,
            $"""
            global(workDirectory="{directory}" {files})
            module(load={way.RsyslogModule})
            input(type="{input}" address="{listener.Address}" port="{listener.Port}" {way.RsyslogInput})
            template(name="line" type="string" string="%rawmsg%\n")
            action(type="omfile" file="{WrittenIn(directory)}" template="line")

            """);
    }

    private static IPEndPoint FreeAddress()
    {
        using var ports = new FreePorts();
        return new(IPAddress.Loopback, ports.Next());
    }

    private static string WrittenIn(string directory) => Path.Combine(directory, "written");
}
