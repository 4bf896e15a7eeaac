using System.Globalization;
using System.Runtime.InteropServices;
using System.Text.Json;
using Massif.Cli;
using Massif.Client;
using Massif.Contracts;
using Massif.Integration.Tests.Wardens;
using Massif.Provisioning;

namespace Massif.Integration.Tests.Diversity;

/// <summary>Cores of one domain on different systems, from different builds, and with different settings of the runtime.</summary>
[Collection(Collections.Heavy)]
[Trait(Tier.Name, Tier.Deep)]
public sealed class DiverseCoresTests
{
    private const string Marker = "diverse";

    // Starts the release that the warden has verified in the drawn image.
    private const string Driver = """
        #!/bin/sh
        case $1 in
          run) shift; echo $$ >running; exec "$(dirname "$0")/images/${MASSIF_IMAGE:-debian12-plain}" "$@" ;;
          stop) if [ -f running ]; then kill "$(cat running)" || true; rm running; fi ;;
        esac
        """;

    private static readonly Image[] Images =
    [
        new("debian12-plain", 12, "TZ=UTC"),
        new("debian12-scalar", 12, "TZ=Pacific/Kiritimati LC_ALL=tr_TR.UTF-8 DOTNET_EnableHWIntrinsic=0 DOTNET_PROCESSOR_COUNT=1"),
        new("debian13-server", 13, "TZ=Asia/Kathmandu LC_ALL=de_DE.ISO-8859-1 DOTNET_gcServer=1 DOTNET_PROCESSOR_COUNT=5"),
        new("debian13-narrow", 13, "TZ=America/St_Johns LC_ALL=ar_SA.UTF-8 DOTNET_EnableAVX2=0 DOTNET_gcConcurrent=0"),
    ];

    private static readonly SearchRequest[] Searches =
    [
        new() { Where = $"host.name == {Marker}", Limit = 1_000 },
        new() { Where = "\"ılık\" or \"STRASSE\"", Kind = SearchKind.Count },
        new() { Kind = SearchKind.Values, Field = "user.name" },
        new() { Kind = SearchKind.Times, Step = 86_400, Zone = TimeZoneInfo.FindSystemTimeZoneById("America/Asuncion") },
        new() { Kind = SearchKind.Table, Stages = "eval name = upper(user.name) | stats count(), dc(source.ip) by name | sort name" },
        new() { Kind = SearchKind.Table, Stages = "eval x = ln(source.port) / 7 | stats avg(x), stdev(x), p99(source.port)" },
        new()
        {
            Kind = SearchKind.Rows,
            Limit = 10_000,
            Sql = """
                SELECT upper(user_name), source_port, ln(source_port), log10(source_port), pow(source_port, 0.3)
                FROM events WHERE source_port > 0 ORDER BY 1, 2
                """,
        },
    ];

    [ToolFact("debootstrap", asRoot: true)]
    public async Task They_agree_and_a_renewal_moves_a_core_to_the_drawn_image()
    {
        // Under ./massif test, the first is self-contained and ReadyToRun. The second has only IL, and uses the shared runtime.
        var published = SelfCommand.Line;
        string[] portable = [published[0], Path.Combine(AppContext.BaseDirectory, "massif.dll")];

        await using var domain = new LiveDomain(options => options with { Relays = 0 });
        await using var wardens = new WardedDomain(domain);
        foreach (var image in Images) await image.WriteAsync(domain.At($"images/{image.Name}"), domain.At(""));
        domain.StartWith([domain.At("images/debian12-plain"), .. published], "core1");
        domain.StartWith([domain.At("images/debian12-scalar"), .. portable], "core2");
        domain.StartWith([domain.At("images/debian13-server"), .. published], "core3");
        domain.StartWith([domain.At("images/debian13-narrow"), .. portable], "core4");
        await domain.StartHereAsync("edge1");
        await domain.ReadyAsync([.. domain.Cores, "edge1"]);
        foreach (var (core, image) in domain.Cores.Zip(Images)) image.AssertRuns(domain.Process(core).Id);
        await SendAndCompareAsync(domain, round: 1);

        // The image of core1 is no candidate, so the renewal must change it.
        await domain.ChangeAsync("domain", "add", "warden", "core1");
        var reports = Array.ConvertAll(Images, image => domain.At($"{image.Name}.json"));
        foreach (var report in reports) await File.WriteAllTextAsync(report, ScannerReports.Trivy);
        await domain.RunAsync(["diversity", "apply", $"core1={reports[0]}", "--candidate", .. reports[1..]]);
        await domain.Process("core1").TerminateAsync();
        Scripts.Write(domain.At("driver"), Driver);
        await File.AppendAllTextAsync(wardens.PathOf("core1", NewWarden.FileName), $"driver: program\nprogram: {domain.At("driver")}\n");
        wardens.Start("core1");
        await domain.ReadyAsync("core1");
        Images[0].AssertRuns(wardens.ChildOf("core1"));

        await domain.RunAsync("warden", "renew", "core1");
        await wardens.UntilAsync("core1", core => core.Renewals == 1);
        CoreImage? drawn = null;
        await Wait.UntilAsync(
            async () =>
            {
                drawn = (await DiversityClient.ReadAsync(wardens.Client, default))?.Running.SingleOrDefault(one => one.Drawn);
                return drawn is not null;
            },
            () => $"no core runs a drawn image. {wardens["core1"].LastWords()}");
        await domain.RunAsync("domain", "show"); // Updates the directory to the new keys.
        await domain.NextEpochAsync();
        await domain.ReadyAsync("core1");
        Images[1..].Single(image => image.Name == drawn!.Image).AssertRuns(wardens.ChildOf("core1"));
        await SendAndCompareAsync(domain, round: 2);
    }

    private static async Task SendAndCompareAsync(LiveDomain domain, int round)
    {
        const int Count = 600;
        string[] names = ["ılık", "İlik", "Ilik", "straße", "STRASSE", "ΟΔΟΣ", "οδος", "ǅon", "日本"];
        var logins = Enumerable.Range(1, Count).Select(i => $"<38>1 - {Marker} sshd {i} - - Failed password for {names[i % names.Length]} "
            + $"from 203.0.{round}.{i % 5} port {1_024 + (i * 7_919 % 60_000)} ssh2");

        // A renewed core gets the earlier events for its archive, but not for its feed (F8).
        string? from = null;
        await Wait.UntilAsync(
            async () => (from = (await domain.Client.QueryAsync(FeedApi.Page, new FeedRequest(Limit: 0), default))?.Next) is not null,
            () => "the cores do not agree on the end of the feed");
        await Senders.SendAsync(domain.Listener("syslog-tcp"), logins);
        await domain.ArchivedAsync($"host.name == {Marker} and event.outcome == failure", round * Count);
        await domain.AgreeAsync(alarms: round * 5);

        // Alarms are revised for a while, so the cores are asked until they are at the same position.
        string?[] views = [];
        await Wait.UntilAsync(
            async () =>
            {
                views = await Task.WhenAll(domain.Options.Replicas.Select(core => ReadAsync(domain, core, from!)));
                return views.Distinct().ToList() is [not null];
            },
            () => $"the cores differ:\n{string.Join('\n', views.Select(view => view?[views[0].AsSpan().CommonPrefixLength(view)..]))}");
        await Wait.UntilAsync(async () => (await domain.TryAsync("ledger", "status")).Code == 0, () => "the copies of the ledger differ");

        // A core that had diverged would have replaced its state, and would agree by now.
        foreach (var core in domain.Cores)
        {
            var metrics = await domain.MetricsAsync(core);
            Assert.Equal((core, 0), (core, metrics.Sum("massif_state_diverged") + metrics.Sum("massif_state_repairs_total")));
        }
    }

    /// <summary>Returns the feed after a cursor and the results of the searches as one core has them; null while it lacks one.</summary>
    private static async Task<string?> ReadAsync(LiveDomain domain, ReplicaAddress core, string from)
    {
        using var alone = new VotingClient(domain.Options with { Faults = 0, Replicas = [core] });
        if (await alone.QueryAsync(FeedApi.Page, new FeedRequest(from, Limit: 10_000), default) is not { Gap: null } page) return null;
        Assert.NotEmpty(page.Items);
        List<string> parts = [JsonSerializer.Serialize(page.Items)];
        foreach (var request in Searches)
        {
            var answer = await alone.SearchAsync(request, default);
            Assert.False(answer.IsInvalid, answer.Error);
            if (answer.Json is not { } json) return null;
            parts.Add(json.GetRawText());
        }

        return string.Join('\n', parts);
    }

    /// <summary>A root file system, and the variables that a program has in it.</summary>
    private sealed record Image(string Name, int Debian, string Variables)
    {
        /// <summary>Writes a script that is replaced by its arguments, inside the image.</summary>
        public async Task WriteAsync(string script, string data)
        {
            var version = Debian.ToString(CultureInfo.InvariantCulture);
            var made = await Shell.RunAsync(
                Path.Combine(Checkout.Root, "tests", "Packaging.Tests", "make-debian-root"), [version], limit: TimeSpan.FromMinutes(14));
            Assert.True(made.Code == 0, made.Error);
            var root = Path.Combine(Checkout.Root, ".build", Debian == 12 ? "debian-root" : $"debian-{version}-root");
            var dotnet = Path.GetFullPath(Path.Combine(RuntimeEnvironment.GetRuntimeDirectory(), "..", "..", ".."));
            string[] shared = [data, dotnet, AppContext.BaseDirectory, Path.GetDirectoryName(PublishedProgram.Assembly)!, "/dev", "/proc"];
            Directory.CreateDirectory($"{script}.mount");
            Scripts.Write(script, $"""
                #!/bin/sh -e
                [ "$1" = --unshared ] || exec unshare --mount "$0" --unshared "$@"
                shift
                place='{script}.mount'
                mount -t tmpfs tmpfs "$place"
                mkdir "$place/changes" "$place/work" "$place/root"
                mount -t overlay overlay -o "lowerdir={root},upperdir=$place/changes,workdir=$place/work" "$place/root"
                for path in '{string.Join("' '", shared)}'; do mkdir -p "$place/root$path"; mount --bind "$path" "$place/root$path"; done
                exec chroot "$place/root" env {Variables} "$@"
                """);
        }

        public void AssertRuns(int process)
        {
            Assert.StartsWith($"{Debian}.", File.ReadAllText($"/proc/{process}/root/etc/debian_version"), StringComparison.Ordinal);
            Assert.Empty(Variables.Split(' ').Except(File.ReadAllText($"/proc/{process}/environ").Split('\0')));
        }
    }
}
