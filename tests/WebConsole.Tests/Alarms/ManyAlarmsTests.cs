using System.Globalization;
using System.Net;
using System.Text;
using Massif.WebConsole.Access;
using Xunit.Abstractions;

namespace Massif.WebConsole.Tests;

/// <summary>
/// A console with many alarms while 5,000 events arrive per second. The output has the times of the interactions. MASSIF_CONSOLE_ALARMS
/// sets the number of alarms, and MASSIF_CONSOLE_ROUNDS how often each interaction is measured; with MASSIF_CONSOLE_ADDRESS it measures a
/// console that runs already (benchmarks/README.md). The tiers of CI use smaller numbers.
/// </summary>
public sealed class ManyAlarmsTests(ITestOutputHelper output)
{
    private const int PartsPerSecond = 5;
    private const int AlarmsPerBatch = 1_000;
    private const string Grouped = "//a[@class='title' and contains(@href,'group=none')]";
    private const string IncidentRow = "//div[contains(@class,'incidents')]//a[@class='title']";

    // Notes when the page sends something to the console and when it gets something.
    private const string Listen = """
        window.wire = { sent: 0, got: 0, bytes: 0 };
        const send = WebSocket.prototype.send;
        WebSocket.prototype.send = function (data) {
          wire.sent ||= performance.now();
          return send.call(this, data);
        };
        window.WebSocket = class extends WebSocket {
          constructor(...all) {
            super(...all);
            this.addEventListener("message", message => {
              wire.got = performance.now();
              wire.bytes += message.data.byteLength ?? message.data.length;
            });
          }
        };
        """;

    // The time from the next click or key until the page has what was asked for.
    private const string Prepare = """
        ([seen, hang]) => {
          const shown = () => document.evaluate(seen, document, null, XPathResult.BOOLEAN_TYPE, null).booleanValue;
          let begun = 0;
          for (const kind of ["click", "keydown"]) {
            document.addEventListener(kind, () => {
              begun ||= performance.now();
              Object.assign(wire, { sent: 0, got: 0, bytes: 0 });
            }, { capture: true, once: true });
          }
          window.taken = new Promise((done, fail) => {
            const watch = new MutationObserver(() => {
              if (!begun || !shown()) return;
              watch.disconnect();
              done([performance.now() - begun, wire.got - wire.sent, wire.bytes]);
            });
            watch.observe(document.body, { childList: true, subtree: true, attributes: true, characterData: true });
            setTimeout(() => fail(new Error(`${seen} is never shown at ${location.href}\n${document.body.innerText}`)), hang);
          });
        }
        """;

    private static readonly Step[] Steps =
    [
        new("group by source", "a[href$='group=source']", "//div[@class='pager']"),
        new("next page", ".pager button:has-text('Next')", "//div[@class='pager']/span[starts-with(.,'26')]"),
        new("sort by source", "th:has-text('Source') [col-sort-button]", "//th[@aria-sort='ascending']"),
        new("open an alarm", ".alarms .title", "//section[@aria-label='Facts']"),
        new("open the alarms", "nav.pages a[href='/alarms']", Grouped),
        new("filter by severity", ".choices a[href*=severity]", "//nav[@aria-label='Severity']/a[contains(@href,'=') and @aria-current]"),
        new("expand a row", ".alarms .title", "//a[@class='title' and starts-with(@href,'/alarms/')]"),
        new("open an alarm, until its events are there", ".alarms .title", "//section[@aria-labelledby='events']//time"),
        new("open the incidents", "nav.pages a[href='/incidents']", IncidentRow),
        new("open an incident", ".incidents .title", "//ol[@class='timeline']/li"),
        new("open the live page", "nav.pages a[href='/live']", "//h1[.='Live']"),
        new("pause", ".live-line fluent-button:has-text('Pause')", "//fluent-button[contains(.,'Resume')]"),
        new("go on", ".live-line fluent-button:has-text('Resume')", "//fluent-button[contains(.,'Pause')]"),
        new("filter the live page", "#condition", "//a[.='Search past events' and contains(@href,'failure')]")
        {
            Text = "event.outcome == failure",
        },
        new("open the overview", "nav.pages a[href='/']", IncidentRow),
        new("open the search", "nav.pages a[href='/search']", "//h1[.='Search']"),
        new("search, until events are there", "#condition", "//table[@aria-label='Events']//tr[1]//button[contains(.,'10.0.0.77 ')]")
        {
            Text = "message contains \"10.0.0.77 \"",
        },
        new("open the alarms", "nav.pages a[href='/alarms']", Grouped),
    ];

    private readonly int _alarms = Setting("MASSIF_CONSOLE_ALARMS", Tier.IsDeep ? 1_000 : 100);
    private readonly int _rounds = Setting("MASSIF_CONSOLE_ROUNDS", 1);
    private readonly int _eventsPerSecond = Setting("MASSIF_CONSOLE_EVENTS", Tier.IsDeep ? 5_000 : 250);

    /// <summary>What replicas are asked for, and what the console sends, is as much with 4,000 alarms as with 100.</summary>
    [Fact]
    [Trait(Tier.Name, Tier.Deep)]
    public async Task The_list_and_a_new_alarm_cost_as_much_with_many_alarms_as_with_few()
    {
        await using var replicas = await TestReplicas.StartAsync();
        await using var console = await ConsoleServer.StartAsync(
            new(replicas.Options, new(OwnAddress.Value, 0), SignInKey.Create()) { PollPause = ConsolePolls.Interval }, default);
        var cookies = new CookieContainer();
        using var handler = new HttpClientHandler { CookieContainer = cookies };
        using var http = new HttpClient(handler);
        using (await http.GetAsync(console.SignInAddress)) { }

        var seq = 0;
        async Task DeliverAsync(int alarms)
        {
            for (var i = 0; i < alarms; i++) replicas.Deliver((ulong)++seq, FakeReplica.Logins(seq * 100, 2, AddressOf(seq)));
            // Each replica tells each alarm once, and none again.
            await Wait.UntilAsync(() => replicas.Replicas.All(replica => replica.AlarmsTold >= seq));
            Assert.All(replicas.Replicas, replica => Assert.Equal(seq, replica.AlarmsTold));
        }

        async Task<(int List, int Change)> CostAsync()
        {
            var (sent, bytes) = (new StringBuilder(), 0);
            void Take(ReadOnlyMemory<byte> change)
            {
                // Each poll sends a few short changes without an alarm. Their sum would only say how long the test took.
                var part = Encoding.UTF8.GetString(change.Span);
                var cost = change.Length > 1_000 || part.Contains(".250", StringComparison.Ordinal) ? change.Length : 0;
                lock (sent) (_, bytes) = (sent.Append(part), bytes + cost);
            }

            bool Has(string text)
            {
                lock (sent) return sent.ToString().Contains(text, StringComparison.Ordinal);
            }

            // The console has the alarms a little later than the replicas have told them.
            await using (await PageConnection.OpenAsync(http, new(console.Address, "/alarms?group=none"), cookies, Take))
                await Wait.UntilAsync(() => Has(AddressOf(seq)));
            lock (sent) (_, bytes) = (sent.Clear(), 0);
            await using var page = await PageConnection.OpenAsync(http, new(console.Address, "/alarms?group=none"), cookies, Take);
            await Wait.UntilAsync(() => Has(AddressOf(seq)) && Has(AddressOf(seq - 24)));
            Assert.False(Has(AddressOf(seq - 25)));
            var list = bytes;
            await DeliverAsync(1);
            await Wait.UntilAsync(() => Has(AddressOf(seq)));
            return (list, bytes - list);
        }

        await DeliverAsync(100);
        var few = await CostAsync();
        await DeliverAsync(Tier.Cases(4_000));
        var many = await CostAsync();
        output.WriteLine($"{few} {many}");
        Assert.InRange(many.List, 10_000, few.List * 1.1);
        Assert.InRange(many.Change, 100, 10_000);
    }

    [ToolFact("chromium")]
    [Trait(Tier.Name, Tier.Deep)]
    public async Task Pages_answer_with_many_alarms_and_a_stream_of_events()
    {
        if (Environment.GetEnvironmentVariable("MASSIF_CONSOLE_ADDRESS") is { } running)
        {
            await MeasureAsync(new(running));
            return;
        }

        using var archive = new TestArchive(fileBytes: 4 * 1024 * 1024);
        await using var replicas = await TestReplicas.StartAsync(archive: archive.Open, alarmsKept: 2 * _alarms);
        foreach (var replica in replicas.Replicas) replica.Lie = status => status with { VoteLog = "ok" };
        void Deliver(IEnumerable<string> lines)
        {
            var now = (DateTimeOffset.UtcNow - DateTimeOffset.UnixEpoch).Ticks * 100;
            var payload = Samples.Batch(now, lines.Select(Encoding.UTF8.GetBytes));
            archive.Add(payload);
            archive.Open.Commit(archive.Open.Next + 1);
            if (archive.Open.HasFullFile) archive.Open.Tidy(DateTimeOffset.UnixEpoch.AddTicks(TestArchive.Received / 100), long.MaxValue);
            replicas.Deliver(archive.Open.Range.Last, payload);
        }

        for (var i = 0; i < _alarms; i += AlarmsPerBatch)
            Deliver(Enumerable.Range(2 * i, 2 * Math.Min(AlarmsPerBatch, _alarms - i)).Select(n => Failure(n / 2)));
        await using var console = await ConsoleServer.StartAsync(
            new(replicas.Options, new(OwnAddress.Value, 0), SignInKey.Create()), default);
        using var end = new CancellationTokenSource();
        var stream = Task.Run(() => StreamAsync(Deliver, end.Token), end.Token);
        try
        {
            await MeasureAsync(console.SignInAddress);
        }
        finally
        {
            await end.CancelAsync();
            output.WriteLine(Text($"{await stream:0} events/s arrived meanwhile"));
        }
    }

    private async Task MeasureAsync(Uri address)
    {
        await using var open = await TestBrowser.OpenAsync(address);
        var page = open.Page;
        await page.AddInitScriptAsync(Listen);
        var times = new Dictionary<string, List<double[]>>();
        await page.GotoAsync($"/alarms{address.Query}");
        for (var round = 0; round < _rounds; round++)
        {
            foreach (var step in Steps)
            {
                await page.Locator(step.Target).First.WaitForAsync();
                if (step.Text is not null) await page.Locator(step.Target).FillAsync(step.Text);
                await page.RunAsync(Prepare, new object[] { step.Seen, Wait.Hang.TotalMilliseconds });
                if (step.Text is not null) await page.Locator(step.Target).PressAsync("Enter"); // The new page may have taken the focus.
                else await page.Locator(step.Target).First.RunAsync("one => one.click()");
                var shown = await page.WaitForFunctionAsync("() => window.taken", null, new() { Timeout = 0 }); // Prepare sets the limit.
                var taken = await shown.JsonValueAsync<double[]>();
                if (!times.TryGetValue(step.Name, out var all)) times.Add(step.Name, all = []);
                all.Add(taken);
            }
        }

        output.WriteLine("| interaction | fastest | p50 ms | p95 ms | of p50: console and replicas | browser | KiB |");
        output.WriteLine("|---|---|---|---|---|---|---|");
        foreach (var (name, all) in times)
        {
            double[][] sorted = [.. all.OrderBy(one => one[0])];
            var (half, late, bytes) = (sorted[all.Count / 2], sorted[all.Count * 95 / 100], all.Max(one => one[2]));
            output.WriteLine(Text($"| {name} | {sorted[0][0]:0} | {half[0]:0} | {late[0]:0} ")
                + Text($"| {half[1]:0} | {half[0] - half[1]:0} | {bytes / 1024:0} |"));
        }

        Assert.Empty(open.Complaints);
    }

    /// <summary>Delivers events until it is cancelled, each second with one alarm. Returns how many came per second.</summary>
    private async Task<double> StreamAsync(Action<IEnumerable<string>> deliver, CancellationToken cancel)
    {
        var (begun, events) = (DateTimeOffset.UtcNow, 0);
        try
        {
            for (var part = 0; ; part++)
            {
                var untilDue = begun.AddSeconds((part + 1.0) / PartsPerSecond) - DateTimeOffset.UtcNow;
                await RealTime.PassAsync(untilDue > TimeSpan.Zero ? untilDue : TimeSpan.Zero, because: "it paces the load", cancel);
                var port = part;
                var lines = Enumerable.Range(0, _eventsPerSecond / PartsPerSecond)
                    .Select(i => Line(Text($"Accepted publickey for alice from 192.0.2.{i % 250} port {port % 50_000} ssh2")));
                deliver(part % PartsPerSecond == 0 ? lines.Concat([Failure(1 << 23 | part), Failure(1 << 23 | part)]) : lines);
                events += _eventsPerSecond / PartsPerSecond;
            }
        }
        catch (OperationCanceledException)
        {
            // It has been measured.
        }

        return events / (DateTimeOffset.UtcNow - begun).TotalSeconds;
    }

    /// <summary>An interaction.</summary>
    /// <param name="Name">What it is.</param>
    /// <param name="Target">What is clicked, or typed in.</param>
    /// <param name="Seen">What is there afterwards, as XPath.</param>
    private sealed record Step(string Name, string Target, string Seen)
    {
        public string? Text { get; init; }
    }

    private static string AddressOf(int number) => Text($"10.{number >> 8}.{number & 255}.250");

    private static string Failure(int number) =>
        Line(Text($"Failed password for root from 10.{number >> 16 & 255}.{number >> 8 & 255}.{number & 255} port 4711 ssh2"));

    private static string Line(string message) => $"<38>1 - web-1 sshd 77 - - {message}";

    private static string Text(FormattableString text) => text.ToString(CultureInfo.InvariantCulture);

    private static int Setting(string name, int otherwise) =>
        Environment.GetEnvironmentVariable(name) is { } text ? int.Parse(text, CultureInfo.InvariantCulture) : otherwise;
}
