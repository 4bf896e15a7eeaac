using System.Text;
using Massif.Archive.Search;
using Massif.Query.Results;
using static System.FormattableString;

namespace Massif.Archive.Tests;

public sealed class FieldSliceTests
{
    private const int Events = 2_400;

    /// <summary>With 400 numbers only the merged slices have too many labels, and with 7,000 single slices have too.</summary>
    [Theory]
    [InlineData(10)]
    [InlineData(400)]
    [InlineData(7_000)]
    [Trait(Tier.Name, Tier.Deep)]
    public void Sliced_fields_equal_those_of_the_whole_range(int names)
    {
        using TestArchive fresh = Fill(new(2), names),
            split = Fill(new(fileBytes: 20_000, channels: new KeptChannel("payments", 60, null)), names);
        split.Open.Tidy(DateTimeOffset.FromUnixTimeSeconds(TestArchive.Received / 1_000_000_000), long.MaxValue);
        var random = new Random(names);
        (string?, int?)[] searches =
            [(null, null), (null, 1), (null, 1_234), (null, Events), ("host.name == host2", 700), ("host.name == none", 5)];
        foreach (var (where, sample) in searches)
        {
            var question = fresh.All(where, limit: 20) with { Result = SearchResult.Fields, Sample = sample };
            Assert.Equal(fresh.Ask(question), SliceRig.Ask(question, random, fresh, split));
        }

        var all = fresh.Ask(fresh.All() with { Result = SearchResult.Fields });
        Assert.Equal(names > 10, all.Contains("Rare ones were left out", StringComparison.Ordinal));
        Assert.Contains("\"sampled\":true", all, StringComparison.Ordinal);
    }

    [Theory]
    [InlineData("01")]
    [InlineData("00FFFF7F")]
    public void A_pass_of_another_search_is_rejected(string pass)
    {
        using var archive = new TestArchive();
        archive.With(["one line"]);
        var question = (archive.All() with { Result = SearchResult.Fields }).Slice(1, 1, Convert.FromHexString(pass));
        Assert.Equal("pass does not belong to this search", Assert.Throws<SearchException>(() => archive.Ask(question)).Message);
    }

    private static TestArchive Fill(TestArchive archive, int names)
    {
        var number = 0;
        foreach (var batch in Enumerable.Range(0, Events).Chunk(100))
        {
            var lines = batch.Select(n => Invariant($"<13>Nov 20 12:30:00 host{n % 3} app: step {n / 4}"));
            archive.Add(Samples.Batch(TestArchive.Received, lines.Select(Encoding.UTF8.GetBytes), draft =>
            {
                draft.AddAttribute("mixed"u8, Encoding.UTF8.GetBytes(number % 5 == 0 ? "[\"a\",\"b\"]" : Invariant($"{number % 500}")));
                for (var i = 0; i < 3; i++)
                    draft.AddAttribute(Encoding.UTF8.GetBytes(Invariant($"n{((3 * number) + i) * names / (3 * Events)}_{i}")), number);
                number++;
            }));
            archive.Open.Commit(archive.Open.Next + 1);
        }

        return archive;
    }
}
