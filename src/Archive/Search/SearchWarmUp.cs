using System.Buffers;
using System.Text;
using System.Text.Json;
using Massif.Archive.Blocks;
using Massif.Events;
using Massif.Query;
using Massif.Query.Stages;
using static System.FormattableString;

namespace Massif.Archive.Search;

/// <summary>Searches a small segment in memory, so that the runtime compiles the loops over columns, which are not precompiled.</summary>
/// <remarks>Without this, the first searches after a start compile them, on all cores at once. Nothing is stored or counted.</remarks>
public static class SearchWarmUp
{
    private const int Events = 300;

    /// <summary>Runs one search of each usual kind, and returns the responses.</summary>
    public static List<string> Run()
    {
        var blocks = new BufferFile(BuildSegment()).Blocks;
        var all = new SearchQuestion(1, 1) { Clock = EventClock.Event, Limit = 3 };
        SearchQuestion[] questions =
        [
            Where(all with { NewestFirst = true }, """_all like "*for user1*" and source.ip == 198.18.0.0/16"""),
            Where(all with { Result = SearchResult.Times, Step = 100 }, "user.name == user1 or labels.size == 2 or labels.size > 9"),
            all with { Result = SearchResult.Values, Field = EventField.SourceAddress },
            all with { Result = SearchResult.Fields },
            all with { Result = SearchResult.Fields, Sample = Events / 2 },
            Table(all, "top 3 source.ip"),
            Table(all, "stats count(), dc(source.ip), avg(size), max(size), p90(size) by user.name"),
        ];
        var responses = new List<string>();
        foreach (var question in questions)
        {
            Answer(blocks, question.Slice(1, 1, []));
            responses.Add(Answer(blocks, question));
        }

        return responses;
    }

    private static SearchQuestion Where(SearchQuestion question, string condition) =>
        EventFilter.TryParseSearch(condition, out var filter, out var error)
            ? question with { Where = filter }
            : throw new FormatException(error);

    private static SearchQuestion Table(SearchQuestion question, string stages) =>
        question with { Result = SearchResult.Table, Stages = StagePlan.Parse(stages, new() { IsExact = true, IsByEventTime = true }) };

    private static string Answer(IReadOnlyList<ArchiveBlock> blocks, SearchQuestion question)
    {
        var bytes = new ArrayBufferWriter<byte>();
        using (var json = new Utf8JsonWriter(bytes)) new SearchRun(blocks, question).Write(json, () => false, CancellationToken.None);
        return Encoding.UTF8.GetString(bytes.WrittenSpan);
    }

    private static byte[] BuildSegment()
    {
        var (builder, draft, packer) = (new BatchBuilder(), new EventDraft(), new SegmentPacker());
        for (var number = 0; number < Events; number++)
        {
            var user = Encoding.UTF8.GetBytes(Invariant($"{(number % 2 == 0 ? "guest" : "user")}{number % 10}"));
            draft.Reset([.. "login for "u8, .. user]);
            (draft.TimeObserved, draft.Count) = (number, 1);
            draft.SetText(EventField.UserName, user);
            draft.SetAddress(EventField.SourceAddress, IpAddress.FromIPv4(0xC612_0000 + (uint)number));
            draft.AddAttribute("size"u8, Encoding.UTF8.GetBytes(Invariant($"{number}.5")));
            builder.TryAdd(draft);
        }

        var batch = builder.Build();
        packer.Add(new(1, 0, "edge", 1, 1, new(new BatchPacker().Pack(batch, allowsColumns: false).ToArray(), batch.Length)));
        return packer.Build(1, 1, 0);
    }
}
