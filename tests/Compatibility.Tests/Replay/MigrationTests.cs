using System.Buffers;
using System.Security.Cryptography;
using System.Text;
using System.Text.RegularExpressions;
using Massif.Cep;
using Massif.Domain;
using Massif.Reb.Kernel;
using Massif.Replicated.Alarms;
using Massif.Replicated.Detection;

namespace Massif.Compatibility.Tests.Replay;

/// <summary>Migrates the states that the releases' logs lead to.</summary>
[Trait(TestLoad.Name, TestLoad.Cpu)]
public sealed partial class MigrationTests
{
    private const int StatesPerLog = 6;

    // The four logs of release 0.3.0 that are longer take most of the time.
    private const int MaxShortLogBytes = 100_000;

    private static readonly string Golden = Path.Combine(AppContext.BaseDirectory, "../../../Replay/level3.tsv");
    private static readonly string[] ReleasesBelowLevel3 = ["0.1.0", "0.2.0"];

    /// <remarks>Release 0.3.0 wrote these hashes, so they never change.</remarks>
    [Fact]
    public void Released_states_migrate_whole_and_to_the_recorded_bytes()
    {
        var migrated = new SortedDictionary<string, byte[]>(StringComparer.Ordinal); // A hash chain for each section.
        foreach (var (core, description, rules) in StatesOf(LogsOf(ReleasesBelowLevel3)))
        {
            foreach (var (name, bytes) in Migrate(core, description, rules))
                migrated[name] = SHA256.HashData([.. migrated.GetValueOrDefault(name, []), .. bytes]);
        }

        Assert.Equal(File.ReadAllLines(Golden), migrated.Select(section => $"{section.Key}\t{Convert.ToHexStringLower(section.Value)}"));
    }

    [Fact]
    [Trait(Tier.Name, Tier.Deep)]
    public void A_state_of_level_3_is_not_migrated_again()
    {
        var logs = LogsOf(["0.3.0"]).Where(log => Tier.IsDeep || new FileInfo(Corpus.PathOf(log)).Length <= MaxShortLogBytes);
        foreach (var (core, description, rules) in StatesOf(logs).Where(state => state.Core.Domain.Has(Feature.StoredRecords)))
        {
            using var newest = Upgrade(core, description, rules, FeatureLevels.Newest);
            AssertSameSections(core, newest);
        }
    }

    private static IEnumerable<string> LogsOf(string[] releases) =>
        Corpus.Files("replay", "*.jsonl.gz").Where(log => releases.Contains(log.Split('/')[0]));

    /// <summary>Returns some of the states in each log. Each is valid until the next is requested.</summary>
    private static IEnumerable<(CoreAdapter Core, string Description, string Rules)> StatesOf(IEnumerable<string> logs)
    {
        foreach (var log in logs)
        {
            using var core = new ReplayCore();
            var steps = ReplayStep.ReadAll(Corpus.PathOf(log)).ToList();
            var (cuts, cut, rules, description) = (steps.Count(step => step.Op == "end"), 0, "", "");
            foreach (var step in steps)
            {
                if (step.Op == "end") core.Core.EndCut();
                else if (step.Op != "restore") core.Execute(step);
                if (step.Op == "rules") rules = step.Text!;
                if (step.Op is "epoch" or "recover") description = step.Text!;
                if (step.Op == "end" && (cuts - ++cut) % ((cuts / StatesPerLog) + 1) == 0) yield return (core.Core, description, rules);
            }
        }
    }

    private static CoreAdapter Upgrade(CoreAdapter old, string description, string rules, int level)
    {
        var checkpoint = new ArrayBufferWriter<byte>();
        old.Checkpoint(checkpoint);
        var next = new CoreAdapter($"{Level().Replace(description, "")}\n{FeatureLevels.Key}: {level}\n", rules, new MemoryDisk());
        Assert.True(next.TryRestore(checkpoint.WrittenSpan));
        return next;
    }

    /// <summary>Compares the sections that the newest level stores in the same version as level 3.</summary>
    private static void AssertSameSections(CoreAdapter level3, CoreAdapter newest)
    {
        foreach (var before in level3.Host.State.Applications)
        {
            var after = newest.Host.State.Applications.Single(one => one.Name == before.Name);
            if (after.Version == before.Version) Assert.True(BytesOf(before).SequenceEqual(BytesOf(after)), $"{before.Name} differs");
        }
    }

    /// <summary>Returns the sections at level 3, after checking that the old bytes can be rebuilt from them.</summary>
    private static List<(string Name, byte[] Bytes)> Migrate(CoreAdapter old, string description, string rules)
    {
        using var next = Upgrade(old, description, rules, FeatureLevels.Level3);
        using var newest = Upgrade(old, description, rules, FeatureLevels.Newest);
        AssertSameSections(next, newest); // An upgrade may skip a level.
        using var back = new CoreAdapter(description, rules, new MemoryDisk());
        var sections = new List<(string, byte[])>();
        foreach (var (before, after) in old.Host.State.Applications.Zip(back.Host.State.Applications))
        {
            var application = next.Host.State.Applications.Single(one => one.Name == before.Name);
            var bytes = BytesOf(application);
            after.Restore(bytes, application.Version);
            if (after is Correlation correlation) RemoveIncidents(correlation.Store);
            Assert.Equal(KeptPartOf(before), KeptPartOf(after));
            if (bytes.Length > 0) sections.Add(($"{application.Name}\t{application.Version}", bytes));
        }

        return [.. sections, ("incidents\t1", BytesOf(next.Host.State.Get<AgreedIncidents>()))];
    }

    // The migration puts its incident in front of each stored alarm.
    private static void RemoveIncidents(AlarmStore store)
    {
        const int HeadLength = 21;
        var snapshot = new ArrayBufferWriter<byte>();
        store.Snapshot(snapshot);
        using var reader = new BinaryReader(new MemoryStream(snapshot.WrittenSpan.ToArray()));
        List<byte> bytes = [.. reader.ReadBytes(HeadLength)];
        for (var i = 0; i < store.Count; i++)
        {
            var (ordinal, alarm) = (reader.ReadBytes(sizeof(long)), reader.ReadBytes(reader.ReadInt32()));
            var length = Alarm.LengthWithoutIncident(alarm);
            bytes.AddRange([.. ordinal, .. BitConverter.GetBytes(length), .. alarm[^length..]]);
        }

        store.Restore([.. bytes]);
    }

    // The counters of changes to commands and to the policy begin again, because repeated reports can make them differ between cores.
    private static string KeptPartOf(IApplicationState application)
    {
        var text = Level1Replays().Replace(Encoding.Latin1.GetString(BytesOf(application)), "");
        return application.Name switch
        {
            "commands" => CommandCounters().Replace(text, ""),
            "policy" => PolicyCounters().Replace(text, ""),
            _ => text,
        };
    }

    private static byte[] BytesOf(IApplicationState application)
    {
        var bytes = new ArrayBufferWriter<byte>();
        application.Snapshot(bytes);
        return bytes.WrittenSpan.ToArray();
    }

    [GeneratedRegex($"^{FeatureLevels.Key}:.*$", RegexOptions.Multiline)]
    private static partial Regex Level();

    [GeneratedRegex("\"change\":\\d+")]
    private static partial Regex CommandCounters();

    [GeneratedRegex("\"(version|commands)\":\\d+")]
    private static partial Regex PolicyCounters();

    // The only part that is dropped: receipts have replaced it.
    [GeneratedRegex("\"(seen|signed)\":\\{(\"[^\"]*\":\\d{10},?)*\\}")]
    private static partial Regex Level1Replays();
}
