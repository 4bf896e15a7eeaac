using System.Collections.Concurrent;
using System.Net;
using System.Net.Sockets;
using System.Text;
using System.Text.RegularExpressions;
using Massif.Events;
using Massif.Mis.Edge.Processing.Parsers;
using Massif.Provisioning;

namespace Massif.Mis.Edge.Tests.Parsers;

/// <summary>Every parser example passes through the real rsyslog and syslog-ng, as relays and file writers, unchanged.</summary>
[Trait(Tier.Name, Tier.System)]
public sealed partial class SyslogServerTests : IDisposable
{
    private static readonly string[] Sent = [.. ParsedLine.Examples.Where(line => !line.Contains('\n')).Select(AsSent)];

    private readonly TemporaryDirectory _directory = new();
    private readonly CancellationTokenSource _stop = new();
    private readonly List<Way> _ways = [];
    private readonly IPEndPoint _input = FreeAddress();

    [ToolFact("rsyslogd")]
    public Task Rsyslog_changes_no_field()
    {
        string Forward(string template, bool keepsData)
        {
            var target = Relay(template, keepsData);
            var key = template == "default" ? "" : $" template=\"{template}\"";
            return $"action(type=\"omfwd\" protocol=\"tcp\" target=\"{target.Address}\" port=\"{target.Port}\"{key})";
        }

        var documented = string.Concat(((string[])["docs/collect/README.md", "docs/collect/inputs/syslog.md"])
            .SelectMany(page => Template().Matches(File.ReadAllText(Path.Combine(Checkout.Root, page))))
            .DistinctBy(match => match.Groups[1].Value)
            .Select(match => match.Value + "\n"));
        var configuration = _directory.Write("conf", $"""
            global(workDirectory="{_directory.Path}" maxMessageSize="64k")
            module(load="imtcp")
            input(type="imtcp" address="{_input.Address}" port="{_input.Port}" ruleset="test")
            {documented}
            ruleset(name="test") {"{"}
                {Forward("default", false)}
                {Forward("massif", false)}
                {Forward("massif-relay", true)}
                {Forward("RSYSLOG_ForwardFormat", false)}
                {Forward("RSYSLOG_SyslogProtocol23Format", true)}
                action(type="omfile" file="{LogFile("default file", false)}")
                action(type="omfile" file="{LogFile("traditional file", false)}" template="RSYSLOG_TraditionalFileFormat")
                action(type="omfile" file="{LogFile("RFC 5424 file", true)}" template="RSYSLOG_SyslogProtocol23Format")
            {"}"}

            """);
        return CompareAsync("rsyslogd", ["-n", "-f", configuration, "-i", _directory["pid"]]);
    }

    [ToolFact("syslog-ng")]
    public Task Syslog_ng_changes_no_field()
    {
        var (bsd, ietf) = (Relay("network()", false), Relay("syslog()", true));
        var configuration = _directory.Write("conf", $$"""
            @version: current
            options { keep-hostname(yes); use-dns(no); time-reopen(1); };
            log {
                source { network(ip("{{_input.Address}}") port({{_input.Port}}) flags(syslog-protocol)); };
                destination { network("{{bsd.Address}}" port({{bsd.Port}})); };
                destination { network("{{ietf.Address}}" port({{ietf.Port}}) flags(syslog-protocol)); };
                destination { file("{{LogFile("default file", false)}}"); };
                destination { file("{{LogFile("ISO file", false)}}" ts-format(iso)); };
                flags(flow-control);
            };

            """);
        return CompareAsync(
            "syslog-ng",
            ["-F", "--no-caps", "-f", configuration, "-R", _directory["state"], "-p", _directory["pid"], "-c", _directory["ctl"]]);
    }

    public void Dispose()
    {
        _stop.Cancel();
        _stop.Dispose();
        _directory.Dispose();
    }

    /// <summary>An example from a file gets the header that a sender adds.</summary>
    private static string AsSent(string example)
    {
        var view = new ParsedLine(example, headerOnly: true).View;
        if (Priority().IsMatch(example)) return example;
        // Only a file reader, which adds a tag, sends the files of these services.
        var name = new ParsedLine(example)["massif.parser.name"];
        if (ParserSet.Standard.Files.FirstOrDefault(file => file.Parser.Name!.Text == name) is { Parser.IsPartial: true } own)
            return $"<13>Dec  1 10:00:00 host-1 {own.Parser.Programs[0]}: {example}";
        var hasHeader = view.Parser != EventParser.Raw && view.Has(EventField.Host)
            && !(char.IsAsciiDigit(example[0]) && example[10] == ' ');
        return hasHeader ? $"<13>{example}" : $"<13>Dec  1 10:00:00 host-1 {example}";
    }

    private static IPEndPoint FreeAddress()
    {
        using var ports = new FreePorts();
        return new(OwnAddress.Value, ports.Next());
    }

    [GeneratedRegex("""template\(name="([a-z-]+)"[^)]*\)""")]
    private static partial Regex Template();

    [GeneratedRegex("^<[0-9]+>")]
    private static partial Regex Priority();

    [GeneratedRegex(@"^\[?[0-9]+/|^\[[^\] ]+\]\S")]
    private static partial Regex CutWord();

    private IPEndPoint Relay(string name, bool keepsData)
    {
        var (listener, lines, stop) = (new TcpListener(OwnAddress.Value, 0), new ConcurrentQueue<string>(), _stop.Token);
        listener.Start();
        _ = Task.Run(async () =>
        {
            using var owned = listener;
            using var client = await listener.AcceptTcpClientAsync(stop);
            using var reader = new StreamReader(client.GetStream());
            while (await reader.ReadLineAsync(stop) is { } line) lines.Enqueue(line);
        });
        _ways.Add(new(name, keepsData, () => [.. lines]));
        return (IPEndPoint)listener.LocalEndpoint;
    }

    private string LogFile(string name, bool keepsData)
    {
        var path = _directory.Write(name.Replace(' ', '-'), "");
        _ways.Add(new(name, keepsData, () => File.ReadAllText(path).Split('\n')[..^1]));
        return path;
    }

    private async Task CompareAsync(string program, string[] arguments)
    {
        using var server = Shell.Start(program, arguments);
        var errors = server.StandardError.ReadToEndAsync();
        try
        {
            using var client = await ConnectAsync(() => server.HasExited);
            if (client is null) Assert.Fail(await errors);
            await client.GetStream().WriteAsync(Encoding.UTF8.GetBytes(string.Concat(Sent.Select(line => line + "\n"))));
            await Wait.UntilAsync(() => server.HasExited || _ways.TrueForAll(way => way.Lines().Length >= Sent.Length));
        }
        finally
        {
            server.Kill();
            await server.WaitForExitAsync().WaitAsync(Wait.Hang);
        }

        var failures = _ways.SelectMany(Differences).ToList();
        Assert.True(failures.Count == 0, $"{failures.Count} lines differ:\n{string.Join('\n', failures)}");
    }

    private async Task<TcpClient?> ConnectAsync(Func<bool> hasExited)
    {
        TcpClient? client = null;
        await Wait.UntilAsync(() =>
        {
            client = new();
            try
            {
                client.Connect(_input);
                return true;
            }
            catch (SocketException)
            {
                client.Dispose();
                client = null;
                return hasExited();
            }
        });
        return client;
    }

    private static IEnumerable<string> Differences(Way way)
    {
        var lines = way.Lines();
        Assert.Equal(Sent.Length, lines.Length);
        foreach (var (sent, received) in Sent.Zip(lines))
        {
            var direct = new ParsedLine(sent);
            // The older format has no place for structured data and message IDs, so the server drops them.
            if (!way.KeepsData && (direct.View.Has(EventField.StructuredData) || direct.View.Has(EventField.MsgId))) continue;
            // Check Point writes invalid structured data, which the servers discard or reject unless they forward the raw message.
            if (direct.View.Flags.HasFlag(EventFlags.BadStructuredData) && way.Name != "massif-relay") continue;
            // In RFC 5424, rsyslog cuts the first word of a message without a tag at a slash or after a bracket.
            if (way.KeepsData && !direct.View.Has(EventField.App) && CutWord().IsMatch(direct["message"])) continue;
            if (direct.DifferenceTo(new(received)) is { } difference) yield return $"{way.Name}: {difference}: {received}";
        }
    }

    private sealed record Way(string Name, bool KeepsData, Func<string[]> Lines);
}
