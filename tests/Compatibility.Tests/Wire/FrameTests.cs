namespace Massif.Compatibility.Tests.Wire;

/// <summary>Nodes of this version and of a release send each other the same bytes.</summary>
[Trait(TestLoad.Name, TestLoad.Cpu)]
public sealed class FrameTests
{
    public static TheoryData<string> Releases => [.. Corpus.ReleasesWith("frames.tsv")];

    [Theory]
    [MemberData(nameof(Releases))]
    public void Every_frame_is_written_and_read_as_the_release_did(string release)
    {
        using var samples = new FrameSamples();
        var current = samples.All.ToDictionary(sample => sample.Name);
        Assert.All(Corpus.Lines(release, "frames.tsv").Select(line => line.Split('\t')), row =>
        {
            var sample = current[row[0]];
            Assert.Equal(row[1], Convert.ToHexStringLower(sample.Bytes));
            if (sample.Rewrite is { } rewrite) Assert.Equal(row[1], Convert.ToHexStringLower(rewrite(Convert.FromHexString(row[1]))));
        });
    }
}
