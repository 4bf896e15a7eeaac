using System.Text;
using Massif.Archive.Blocks;
using Massif.Archive.Search;
using Massif.Events;
using Massif.Query.Stages;
using static System.FormattableString;

namespace Massif.Archive.Tests;

/// <summary>Fills an archive with events of which some name <see cref="Person"/>, and finds what is left of those.</summary>
internal static class ErasureRig
{
    public const string Person = "mallory";
    public const int Batches = 8;

    /// <summary>Gets their events: in both channels, at both ends of a batch, in a large batch, and a whole batch.</summary>
    public static ErasedSet Erased { get; } = ErasedSet.Of(
        [(2, 0), (2, 5), (2, 11), (3, 299), (3, 300), .. Enumerable.Range(0, 12).Select(index => (5UL, index)), (8, 1)]);

    public static void Fill(this TestArchive archive)
    {
        for (var position = 1UL; position <= Batches; position++)
        {
            var lines = Enumerable.Range(0, position == 3 ? 600 : 12).Select(index =>
            {
                var user = Erased.Contains(position, index) ? Person : Invariant($"user{index % 5}");
                return Invariant(
                    $"<13>Nov 20 12:00:01 host{index % 3} sshd[7]: Failed password for {user} from 10.0.0.{index % 9} port 22");
            });
            archive.With([.. lines]);
        }
    }

    /// <summary>Returns the events that should remain, from the batches themselves.</summary>
    public static List<string> Remaining(this TestArchive archive, ErasedSet erased)
    {
        var ids = erased.Events.Select(one => Invariant($"\"edge1/7/{one.Position}/{one.Index}\"")).ToList();
        return archive.Expected().FindAll(json => !ids.Exists(id => json.Contains(id, StringComparison.Ordinal)));
    }

    /// <summary>Returns the responses to one search of each kind.</summary>
    public static List<string> Responses(this TestArchive archive)
    {
        var all = archive.All();
        var stages = StagePlan.Parse("stats count(), dc(source.ip) by user.name", new(TestArchive.Received));
        SearchQuestion[] questions =
        [
            all,
            all with { NewestFirst = true, Limit = 20 },
            all with { SortBy = EventField.UserName, Limit = 20 },
            all with { Result = SearchResult.Count },
            all with { Result = SearchResult.Count, Clock = EventClock.Own },
            all with { Result = SearchResult.Values, Field = EventField.UserName },
            all with { Result = SearchResult.Values, Field = EventField.Host },
            all with { Result = SearchResult.Times, Step = 60_000_000_000, SplitBy = EventField.UserName },
            all with { Result = SearchResult.Table, Stages = stages },
            all with { Result = SearchResult.Fields },
            all with { Result = SearchResult.Fields, Sample = 40 },
            archive.All("process.name == sshd") with { Result = SearchResult.Count },
            archive.All($"user.name == {Person}") with { Result = SearchResult.Count },
            archive.All($"user.name == {Person}"),
        ];
        return [.. questions.Select(question => archive.Ask(question))];
    }

    public static void Rewrite(this TestArchive archive)
    {
        for (var steps = 0; archive.Open.Erasures.Step(default); steps++) Assert.True(steps < 500);
    }

    public static List<ErasurePlace> Remains(this TestArchive archive, ErasedSet? events = null) =>
        [.. archive.Open.Erasures.FindRemains(events ?? Erased).Select(remain => remain.Place).Distinct()];

    /// <summary>Returns how many stored batches in some files name the user. It bypasses the archive.</summary>
    public static int CountStored(IEnumerable<string> files) => files.Select(File.ReadAllBytes).Where(bytes => bytes.Length > 0)
        .SelectMany(bytes => new BufferFile(bytes).Blocks).SelectMany(block => block.ReadBatches())
        .Count(placed => placed.Batch.Unpack().Bytes.Span.IndexOf(Encoding.UTF8.GetBytes(Person)) >= 0);
}
