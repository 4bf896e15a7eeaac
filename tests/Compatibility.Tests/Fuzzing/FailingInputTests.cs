namespace Massif.Compatibility.Tests.Fuzzing;

public sealed class FailingInputTests : IDisposable
{
    private readonly DirectoryInfo _directory = Directory.CreateTempSubdirectory("massif-fuzz-");

    public FailingInputTests() => File.WriteAllText(FailuresFile, "# A comment\n");

    private string FailuresFile => Path.Combine(_directory.FullName, "failures");

    [Fact]
    [Trait(TestLoad.Name, TestLoad.Cpu)]
    public void No_input_that_once_failed_harms_a_decoder()
    {
        foreach (var target in Decoders.Targets)
        {
            if (new FuzzFiles(target).ReadFailures() is not { Count: > 0 } inputs) continue;
            foreach (var decode in Decoders.Of(target)) Assert.All(inputs, input => Decoders.AssertHarmless(decode, input));
        }
    }

    [Fact]
    public void A_failing_input_is_kept_once_for_its_target()
    {
        FilesOf("frames").KeepFailure([1, 2]);
        FilesOf("frames").KeepFailure([1, 2]);
        FilesOf("frames").KeepFailure([3]);

        Assert.Equal(["0102", "03"], FilesOf("frames").ReadFailures().Select(input => Convert.ToHexString(input)));
        Assert.Empty(FilesOf("zstd").ReadFailures());
    }

    [Fact]
    public void The_next_run_begins_with_the_input_of_a_crash_and_a_bounded_corpus()
    {
        FilesOf("frames").WriteCorpus([new(1, new byte[FuzzFiles.MaxCorpusBytes]), new(2, [7, 8])]);
        using (var running = FilesOf("frames").OpenRunning())
        {
            RandomAccess.Write(running, FuzzFiles.Encode(new(3, new byte[100])), 0);
            RandomAccess.Write(running, FuzzFiles.Encode(new(4, [9])), 0);
        }

        var inputs = FilesOf("frames").ReadCorpus().Select(input => $"{input.Decoder} {Convert.ToHexString(input.Bytes)}");
        Assert.Equal(["4 09", "2 0708"], inputs);
    }

    public void Dispose() => _directory.Delete(recursive: true);

    private FuzzFiles FilesOf(string target) => new(target, Path.Combine(_directory.FullName, "corpus"), FailuresFile);
}
