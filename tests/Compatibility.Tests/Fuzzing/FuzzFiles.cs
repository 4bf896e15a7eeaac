namespace Massif.Compatibility.Tests.Fuzzing;

/// <summary>An input, and the index of its decoder within the target.</summary>
internal sealed record FuzzInput(int Decoder, byte[] Bytes);

/// <summary>What fuzzing one target leaves for later runs: its corpus, and the inputs that have failed.</summary>
/// <param name="target">The name of the target.</param>
/// <param name="directory">Has the corpus of each target.</param>
/// <param name="failuresFile">Has the failing inputs of all targets.</param>
internal sealed class FuzzFiles(string target, string directory, string failuresFile)
{
    /// <summary>Loading tries each input, which must leave most of the budget for new ones.</summary>
    public const int MaxCorpusBytes = 4 << 20;

    public FuzzFiles(string target)
        : this(
            target,
            Path.Combine(Checkout.Root, ".build", "fuzz-corpus"),
            Path.Combine(Checkout.Root, "tests", "Compatibility.Tests", "Fuzzing", "failing-inputs.txt"))
    {
    }

    private string CorpusFile => Path.Combine(directory, target);

    private string RunningFile => Path.Combine(directory, $"{target}.running");

    public List<byte[]> ReadFailures() =>
    [
        .. from line in File.ReadAllLines(failuresFile)
           where line.StartsWith($"{target} ", StringComparison.Ordinal)
           select Convert.FromHexString(line[(target.Length + 1)..]),
    ];

    /// <summary>Adds an input to the failures, and returns the path of their file.</summary>
    public string KeepFailure(byte[] input)
    {
        if (!ReadFailures().Exists(known => known.SequenceEqual(input)))
            File.AppendAllLines(failuresFile, [$"{target} {Convert.ToHexString(input)}"]);
        return failuresFile;
    }

    /// <summary>Returns the input at which the last run has crashed or hung, if it did, and then the corpus.</summary>
    public List<FuzzInput> ReadCorpus() => [.. Read(RunningFile).Take(1), .. Read(CorpusFile)];

    /// <summary>Replaces the corpus with the shortest inputs that fit, after a run that has come to its end.</summary>
    public void WriteCorpus(IEnumerable<FuzzInput> inputs)
    {
        using var kept = new MemoryStream();
        foreach (var record in inputs.OrderBy(input => input.Bytes.Length).Select(Encode))
        {
            if (kept.Length + record.Length > MaxCorpusBytes) break;
            kept.Write(record);
        }

        Directory.CreateDirectory(directory);
        File.WriteAllBytes(CorpusFile, kept.ToArray());
        File.Delete(RunningFile);
    }

    /// <summary>Opens the file into which the fuzzer writes each input, encoded, before it tries it.</summary>
    public Microsoft.Win32.SafeHandles.SafeFileHandle OpenRunning()
    {
        Directory.CreateDirectory(directory);
        return File.OpenHandle(RunningFile, FileMode.OpenOrCreate, FileAccess.Write);
    }

    /// <summary>Returns the decoder's index and the input's length, 32 bits each, and then the input.</summary>
    public static byte[] Encode(FuzzInput input) =>
        [.. BitConverter.GetBytes(input.Decoder), .. BitConverter.GetBytes(input.Bytes.Length), .. input.Bytes];

    /// <summary>Reads up to the first incomplete record, which an interrupted run may leave.</summary>
    private static IEnumerable<FuzzInput> Read(string path)
    {
        var bytes = File.Exists(path) ? File.ReadAllBytes(path) : [];
        for (var at = 0; at + 8 <= bytes.Length;)
        {
            var length = BitConverter.ToInt32(bytes, at + 4);
            if (length < 0 || length > bytes.Length - at - 8) yield break;
            yield return new(BitConverter.ToInt32(bytes, at), bytes[(at + 8)..(at + 8 + length)]);
            at += 8 + length;
        }
    }
}
