using System.Buffers;
using System.Text;
using System.Text.Json;
using Massif.Archive.Search;
using Massif.Query.Results;

namespace Massif.Archive.Tests;

/// <summary>Merges randomly cut slices as a client does.</summary>
internal static class SliceRig
{
    /// <summary>Returns the response, after checking that archives with different blocks return the same parts.</summary>
    public static string Ask(SearchQuestion question, Random random, params IReadOnlyList<TestArchive> archives)
    {
        PartialResult result = question switch
        {
            { Stages: { } plan } => new StageTable(plan, question.Limit, question.Cursor, _ => { }),
            { Result: SearchResult.Fields } => new FieldListing(question.Limit, question.Sample),
            { SortBy: not null } => new SortedEvents(question.Limit, question.NewestFirst),
            _ => new Aggregation(
                question.CountedField is null ? null : new(question.Limit, question.MayEstimate), question.Result == SearchResult.Times),
        };
        for (var pass = Array.Empty<byte>(); pass is not null; pass = result.NextPass())
        {
            for (var last = question.Last; last >= Math.Max(1, result.FirstPosition) && !result.IsComplete;)
            {
                var first = 1 + (ulong)random.Next((int)last);
                var part = Assert.Single(archives.Select(archive => archive.Ask(question.Slice(first, last, pass))).Distinct());
                result.Merge(JsonElement.Parse(part).GetProperty("part").GetBytesFromBase64());
                last = first - 1;
            }
        }

        return TextOf(result);
    }

    public static string TextOf(PartialResult result)
    {
        var bytes = new ArrayBufferWriter<byte>();
        using (var json = new Utf8JsonWriter(bytes, TestArchive.Readable))
        {
            json.WriteStartObject();
            result.Write(json, () => false);
            json.WriteEndObject();
        }

        return Encoding.UTF8.GetString(bytes.WrittenSpan);
    }
}
