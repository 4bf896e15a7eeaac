using Massif.Archive.Search;

namespace Massif.Archive.Tests;

public sealed class EarlierVersionTests
{
    /// <summary>The file was written by the last program with version 2. It has one batch of three lines.</summary>
    [Fact]
    public void Files_of_version_2_can_be_searched_and_continued()
    {
        using var archive = new TestArchive(level: 2, fileBytes: 1);
        archive.Open.Dispose();
        File.Copy(
            Path.Combine(AppContext.BaseDirectory, "Golden", "version-2.events"),
            Path.Combine(archive.Directory, "00000000000000000001.events"));
        archive.Reopen(new KeptChannel("payments", 300, null));
        Assert.Equal((2UL, 3L), (archive.Open.Next, archive.Open.Range.Events));
        var batch = Samples.Packed(TestArchive.Received, "<13>Nov 20 12:00:01 host2 a: new"); // In the channel payments.
        archive.Open.Add(new(2, TestArchive.Received, "edge1", 7, 2, batch));
        archive.Open.Commit(3);
        archive.Open.Tidy(DateTimeOffset.UnixEpoch.AddTicks(TestArchive.Received / 100).AddDays(4), long.MaxValue); // Packs it.
        Assert.Equal(2, archive.Files.Count());
        foreach (var (where, expected) in new[]
        {
            ("message contains \"Failed password for root\"", 1), ("source.ip == 2001:db8::1", 1), ("user.name == mallory", 0),
            ("process.name == sshd", 2), ("massif.channel == events", 3), ("massif.channel == payments", 1),
        })
        {
            Assert.Equal(expected, archive.Events(archive.All(where)).Count);
            Assert.Equal($"{{\"count\":{expected}}}", archive.Ask(archive.All(where) with { Result = SearchResult.Count }));
        }
    }
}
