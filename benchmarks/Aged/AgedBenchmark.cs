using System.Diagnostics;
using Massif.Domain;

namespace Massif.Benchmarks;

/// <summary>What an epoch change and a start cost in an old domain compared with a new one, and how fast a quiet domain grows.</summary>
internal static class AgedBenchmark
{
    /// <summary>The name on the command line.</summary>
    public const string Name = "aged";

    private const long FullJournalBytes = 10L << 30, FullLedgerEntries = 10_000_000;
    private const int EventsPerSecond = 280, Rounds = 3;

    private static readonly TimeSpan PollInterval = TimeSpan.FromMilliseconds(5), StallTimeout = TimeSpan.FromMinutes(2);
    private static readonly TimeSpan QueryInterval = TimeSpan.FromMilliseconds(250);

    /// <summary>Measures an empty default domain, and an aged one. Half the default seconds give an eighth of the age.</summary>
    public static async Task<IReadOnlyList<BenchRow>> RunAsync(BenchRun run, CancellationToken cancel)
    {
        var share = Math.Pow(Math.Min(1, (double)run.Slices / BenchRequest.SecondsDefault), 3);
        var empty = await MeasureAsync(run, null, cancel);
        var aged = await MeasureAsync(run, new((long)(FullJournalBytes * share), (long)(FullLedgerEntries * share)), cancel);
        return
        [
            .. empty.Sizes,
            .. aged.Sizes,
            .. Compare("pause at an epoch change", empty.Change, aged.Change),
            .. Compare("pause at a renewal", empty.Renewal, aged.Renewal),
            .. Compare("start of a core", empty.Start, aged.Start),
        ];
    }

    private static BenchRow[] Compare(string what, double empty, double aged) =>
    [
        BenchRow.OfTime($"{Name}: {what}, empty", empty),
        BenchRow.OfTime($"{Name}: {what}, aged", aged),
        BenchRow.OfRate($"{Name}: {what}, aged compared with empty", aged / empty, "times"),
    ];

    private static async Task<Results> MeasureAsync(BenchRun run, Age? age, CancellationToken cancel)
    {
        run.Request.Progress(age is null
            ? $"{Name}: an empty domain at {EventsPerSecond} events/s"
            : $"{Name}: a domain with {age.JournalBytes >> 20:N0} MiB of journal and {age.LedgerEntries:N0} ledger entries on each core");
        using var domain = BenchDomain.CreateDefault(run.Request, options => options with { Gateways = 1 });
        var renewed = domain.Replicas[^1];
        await domain.StartAsync(domain.Replicas, untilReady: true, cancel);
        await ChangeEpochAsync(domain, () => Task.FromResult(domain.Run("domain", "add", "warden", renewed, "--yes")), cancel);
        await UntilAsync(async () => await domain.LowestAsync("massif_ledger_entries", cancel) > 0, "the ledger is empty", cancel);
        domain.Stop(age is null ? [renewed] : domain.Replicas);
        if (age is not null) AgedFiles.Write(domain, age, run.Request.RulesText, cancel);
        domain.ReadDescription();
        domain.UseWarden(renewed);
        await domain.StartAsync(domain.Domain.Nodes.Select(node => node.Id), untilReady: true, cancel);

        BenchRow[] growth = age is null ? [.. await GrowthAsync(isVaried: false), .. await GrowthAsync(isVaried: true)] : [];
        var start = await MedianAsync(() => StartAsync(domain, cancel));
        using var output = await OutputFile.DefineAsync(domain, packs: false, cancel);
        using var sender = new SyslogSender(domain.Syslog, allowed: 0, next: new VariedLines(seed: 3).Live(lines: 1));
        return await Load.DuringAsync(stop => Load.SteadyAsync(sender, EventsPerSecond, stop), UnderLoadAsync, cancel);

        Task<BenchRow[]> GrowthAsync(bool isVaried) => GrowthBenchmark.MeasureAsync(run, domain, Name, (EventsPerSecond, isVaried), cancel);

        async Task<Results> UnderLoadAsync()
        {
            await Task.Delay(run.WarmUp, cancel);
            var sizes = age is null ? growth : await SizesAsync(domain, age, cancel);
            using var client = new OperatorClient(domain);
            var change = await MedianAsync(
                () => PauseAsync(() => ChangeEpochAsync(domain, () => RotateAsync(domain, client, cancel), cancel)));
            var renewal = await PauseAsync(async () =>
            {
                await ChangeEpochAsync(domain, () => Task.FromResult(domain.Run("warden", "renew", renewed)), cancel);
                await domain.StartAsync([renewed], untilReady: true, cancel);
            });
            return new(sizes, change, renewal, start);
        }

        async Task<double> PauseAsync(Func<Task> change)
        {
            await LongestGapAsync(output, Task.CompletedTask, cancel); // The output must flow first.
            var changing = Task.Run(change, cancel);
            var gap = await LongestGapAsync(output, changing, cancel);
            await changing;
            run.Request.Progress($"{Name}: a pause of {gap:N0} ms");
            return gap;
        }
    }

    /// <summary>Returns the sizes as a core reports them, which shows that it has accepted the files.</summary>
    private static async Task<BenchRow[]> SizesAsync(BenchDomain domain, Age age, CancellationToken cancel)
    {
        var metrics = await domain.MetricsAsync(domain.Replicas[1], cancel);
        var entries = metrics.Sum("massif_ledger_entries");
        var faulty = metrics.Sum("massif_ledger_corrupt_files_total") + metrics.Sum("massif_ledger_incomplete_files");
        if (entries < age.LedgerEntries || faulty > 0) throw new BenchException("a core has not accepted the aged ledger");
        return
        [
            BenchRow.OfRate($"{Name}: journal", metrics.Sum("massif_past_journals_bytes") / (1 << 20), "MiB"),
            BenchRow.OfRate($"{Name}: ledger", entries, "entries"),
        ];
    }

    /// <summary>Does what <c>massif domain rotate</c> does, without a process that would take processor time from the nodes.</summary>
    private static async Task<string> RotateAsync(BenchDomain domain, OperatorClient client, CancellationToken cancel)
    {
        var present = DomainDescription.Load(DescriptionsOf(domain).Newest()!).Domain!;
        if (!OperatorKeys.TryReadSignatureKey(await File.ReadAllTextAsync(domain.OperatorFile("key.pem"), cancel), out var key))
            throw new BenchException("the operator of the benchmark has no signing key");
        using var owned = key;
        var text = DomainText.Of(DomainEdit.Next(present, present.Nodes));
        var decision = SignedText.Sign(present, DecisionKind.Domain, present.Operators[0].Id, key, TimeProvider.System.GetUtcNow(), text);
        await client.Voting.DecideAsync(decision.ToBytes(), cancel);
        return "the cores did not order the description";
    }

    /// <summary>Requests a change, and waits until the first core has stored the next description.</summary>
    private static async Task ChangeEpochAsync(BenchDomain domain, Func<Task<string>> request, CancellationToken cancel)
    {
        var files = DescriptionsOf(domain);
        var before = files.Newest();
        var message = await request();
        await UntilAsync(() => Task.FromResult(files.Newest() != before), $"the epoch did not change: {message}", cancel);
    }

    private static DescriptionFiles DescriptionsOf(BenchDomain domain) => new(domain.DataDirectoryOf(domain.Replicas[0]));

    private static async Task UntilAsync(Func<Task<bool>> holds, string failure, CancellationToken cancel)
    {
        for (var watch = Stopwatch.StartNew(); !await holds(); await Task.Delay(QueryInterval, cancel))
            if (watch.Elapsed > StallTimeout) throw new BenchException(failure);
    }

    /// <summary>Watches the output until some work has ended, and a second's worth of events has followed it.</summary>
    private static async Task<double> LongestGapAsync(OutputFile output, Task work, CancellationToken cancel)
    {
        var (lines, since, longest) = (await output.CountAsync(cancel), Stopwatch.StartNew(), TimeSpan.Zero);
        for (var end = lines + EventsPerSecond; lines < end || !work.IsCompleted; await Task.Delay(PollInterval, cancel))
        {
            if (!work.IsCompleted) end = lines + EventsPerSecond;
            if (since.Elapsed > StallTimeout) throw new BenchException("the output has stalled");
            if (await output.CountAsync(cancel) is var now && now == lines) continue;
            lines = now;
            if (since.Elapsed > longest) longest = since.Elapsed;
            since.Restart();
        }

        return longest.TotalMilliseconds;
    }

    private static async Task<double> StartAsync(BenchDomain domain, CancellationToken cancel)
    {
        domain.Stop([domain.Replicas[0]]);
        var watch = Stopwatch.StartNew();
        await domain.StartAsync([domain.Replicas[0]], untilReady: true, cancel);
        return watch.Elapsed.TotalMilliseconds;
    }

    private static async Task<double> MedianAsync(Func<Task<double>> measure)
    {
        var values = new List<double>();
        while (values.Count < Rounds) values.Add(await measure());
        return values.Order().ElementAt(Rounds / 2);
    }

    private sealed record Results(BenchRow[] Sizes, double Change, double Renewal, double Start);
}
