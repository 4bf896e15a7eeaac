using System.Globalization;
using System.Net.Sockets;
using System.Text;
using Massif.Domain;
using Massif.Events;
using Massif.Hosting;
using Massif.Mis.Edge.Processing.Parsers;
using Massif.Mis.Edge.Settings;
using Massif.Provisioning;
using Massif.Reb.Source;
using Massif.Reb.Wire;
using Massif.Storage;
using Microsoft.Extensions.Logging.Abstractions;

namespace Massif.Mis.Edge.Tests.Parsers;

/// <summary>The parsers of a running edge are replaced and withdrawn while lines arrive over TCP.</summary>
public sealed class ChangedParsersTests : IDisposable
{
    private readonly FreePorts _ports = new();
    private readonly MadeDomain _made;
    private readonly string _file;

    public ChangedParsersTests()
    {
        _made = new(options => options with { Address = OwnAddress.Value.ToString(), PickPort = _ports.Next });
        _ports.Dispose();
        Directory.CreateDirectory(_made.At("parsers"));
        _file = _made.At("parsers", "door.yaml");
    }

    [Fact]
    [Trait(Tier.Name, Tier.Deep)]
    public async Task No_line_is_lost_and_each_is_read_by_one_of_the_sets_as_a_whole()
    {
        await File.WriteAllTextAsync(_file, Parser(1));
        await File.AppendAllTextAsync(_made.Node("edge1"), $"  parsers: {_made.At("parsers")}\n");
        var (config, errors) = NodeConfig.Load(_made.Node("edge1"), EdgeOptions.Read);
        Assert.Empty(errors);
        using var _ = config;
        var lines = 0;
        await using (await NodeHost.StartAsync(
            "edge1", (actors, _) => EdgeNode.StartAsync(config!, actors, NullLogger.Instance), NullLogger.Instance))
        {
            using var sender = new TcpClient();
            await sender.ConnectAsync(EdgeOptions.Of(config!.Options).Inputs.OfType<SyslogTcpOptions>().First().Address);
            await SendUntilAsync(page => page.Parsers.Any(one => one is { Parser: "door", Version: 1 }));
            await File.WriteAllTextAsync(_file, Parser(2));
            await SendUntilAsync(page => page.Parsers.Any(one => one is { Parser: "door", Version: 2 }));
            await RefuseAndDeleteAsync();

            // The page shows a change before the host has it, but the next one only afterwards. The last deletion changes no parser.
            await RefuseAndDeleteAsync();

            async Task RefuseAndDeleteAsync()
            {
                await File.WriteAllTextAsync(_file, Parser(3).Replace("user.name: u", "user.name: other", StringComparison.Ordinal));
                await SendUntilAsync(page => page.Refused is [var why] && why.Contains("door.yaml:8: examples", StringComparison.Ordinal));
                File.Delete(_file);
                await SendUntilAsync(page => page.Refused.Count == 0 && page.Parsers.All(one => one.Parser != "door"));
            }

            async Task SendUntilAsync(Func<ParserPage, bool> isSo)
            {
                using var http = new HttpClient();
                await Wait.UntilAsync(
                    async () =>
                    {
                        var page = ParserPage.Parse(await http.GetByteArrayAsync(new Uri($"http://{config.Options.HttpListen}/parsers")));
                        for (var i = 0; i < 100; i++)
                            await sender.GetStream().WriteAsync(Encoding.ASCII.GetBytes($"<13>Dec  1 10:00:00 gate doord: u{lines++}\n"));
                        return isSo(page);
                    },
                    () => "the parsers did not change");
            }
        }

        var events = ReadSpool(config!.Options.DataDirectory);
        var read = events.Where(one => one.Dataset != "massif").ToList();
        Assert.Equal(Enumerable.Range(0, lines).Select(number => $"u{number}"), read.Select(one => one.Message));
        Assert.All(read, one => Assert.Equal(one.Version switch { "door 1" => "first", "door 2" => "second", _ => "" }, one.Action));
        Assert.Equal(["door 1", "door 2", ""], read.Select(one => one.Version).Distinct());
        Assert.Equal(
            ["parsers changed: replaced door 1 with 2", "refused", "parsers changed: withdrawn door 2", "refused"],
            events.Where(one => one.Action is "configuration_changed" or "refused")
                .Select(one => one.Action == "refused" ? one.Action : one.Message));
    }

    [Fact]
    public async Task The_health_names_the_probes_that_need_a_withdrawn_parser_until_it_is_back()
    {
        const string Warning = "these probes fail their examples with the current parsers, so alerts may be wrong: ";
        var (pam, sshd) = (_made.At("parsers", "pam.yaml"), _made.At("parsers", "sshd.yaml"));
        await File.WriteAllTextAsync(pam, "parser: pam\nwithdrawn: true\n");
        await File.AppendAllTextAsync(_made.Node("edge1"), $"  parsers: {_made.At("parsers")}\n"); // A new edge has all probes.
        var (config, errors) = NodeConfig.Load(_made.Node("edge1"), EdgeOptions.Read);
        Assert.Empty(errors);
        using var _ = config;
        await using var node = await NodeHost.StartAsync(
            "edge1", (actors, _) => EdgeNode.StartAsync(config!, actors, NullLogger.Instance), NullLogger.Instance);
        using var http = HttpClients.Create(Wait.Hang);
        await UntilAsync(NamesProbe);
        File.Delete(pam);
        await UntilAsync(health => !health.Contains(Warning, StringComparison.Ordinal));
        await File.WriteAllTextAsync(sshd, "parser: sshd\nwithdrawn: true\n");
        await UntilAsync(NamesProbe);

        static bool NamesProbe(string health) =>
            health.Split(Warning) is [_, var names] && names.Contains("ssh-session", StringComparison.Ordinal);

        async Task UntilAsync(Func<string, bool> isSo)
        {
            var health = "";
            await Wait.UntilAsync(
                async () =>
                {
                    try
                    {
                        // No core runs, so the status is not that of success.
                        using var answer = await http.GetAsync(new Uri($"http://{config!.Options.HttpListen}/healthz"));
                        return isSo(health = await answer.Content.ReadAsStringAsync());
                    }
                    catch (HttpRequestException)
                    {
                        return false; // The edge closes a connection whose request is late, as on a busy machine.
                    }
                },
                () => $"the health is still: {health}");
        }
    }

    public void Dispose() => _made.Dispose();

    internal static string Parser(int version) => $$"""
        parser: door
        version: {{version}}
        dataset: door
        applications: [doord]
        set: {event.action: {{(version == 1 ? "first" : "second")}}}
        messages: [{text: <user.name>}]
        examples:
          - {line: '<13>Dec  1 10:00:00 gate doord: u', fields: {user.name: u} }
        """;

    internal static List<Seen> ReadSpool(string directory)
    {
        var events = new List<Seen>();
        using var disk = FileDisk.Open(directory, new(), _ => { });
        var name = disk.Files.First(file => file.StartsWith("spool_bulk", StringComparison.Ordinal)).Split('-')[0];
        RecordLog.Open(disk, name).Scan((address, kind, body) =>
        {
            const byte Batch = 1, MarkedBatch = 6;
            var start = 0;
            if (kind == MarkedBatch) Assert.True(BatchMarks.TryRead(body, out _, out start));
            else if (kind != Batch) return;
            Assert.True(InitialMessage.TryRead(body[start..].ToArray(), out var initial));
            var unpacked = new BatchUnpacker().Unpack(initial.Payload, initial.Header.UnpackedLength);
            Assert.True(BatchReader.TryOpen(unpacked, out var batch, out _));
            foreach (var view in batch)
            {
                var parser = EventText.Decode(view.ParserName);
                events.Add(new(
                    EventText.Decode(view.Text(EventField.Message)),
                    EventText.Decode(view.Dataset),
                    EventText.Decode(view.Action),
                    parser.Length == 0 ? "" : string.Create(CultureInfo.InvariantCulture, $"{parser} {view.ParserVersion}")));
            }
        });
        return events;
    }

    internal sealed record Seen(string Message, string Dataset, string Action, string Version);
}
