namespace Massif.Ledger.Tests;

/// <summary>A copy of a ledger in a directory of its own.</summary>
internal sealed class TestCopy : IDisposable
{
    public TestCopy() => Files = new(Directory);

    public string Directory { get; } = Scratch.CreateDirectory("massif-ledger-").FullName;

    public LedgerFiles Files { get; }

    public List<(RepairStep Step, string Name)> Steps { get; } = [];

    /// <summary>Gets the names of all files, including caches and damaged versions.</summary>
    public List<string> Names =>
    [
        .. System.IO.Directory.EnumerateFiles(Directory, "*", SearchOption.AllDirectories)
            .Select(path => Path.GetRelativePath(Directory, path)).Order(StringComparer.Ordinal),
    ];

    public LedgerRepair RepairFrom(params ILedgerSource[] sources) => new(Files, new(sources), (step, name) => Steps.Add((step, name)));

    /// <summary>Repairs the copy from a ledger, and stores the partial tiles as a host does.</summary>
    public async Task FillAsync(TestLedger ledger)
    {
        var repair = RepairFrom(ledger);
        Assert.Equal(0, await repair.CheckAsync(ledger.Tree, 0, default));
        foreach (var (tile, bytes) in ledger.Tree.PartialTiles)
            await repair.CheckFileAsync(LedgerFiles.NameOf(tile), own => own.SequenceEqual(bytes), () => Task.FromResult(bytes)!, default);
    }

    /// <summary>Returns a reader that has only this copy.</summary>
    public async Task<LedgerReader> OpenAsync(TreeHead head)
    {
        var sources = new LedgerSources([Files]);
        return new(await sources.OpenAsync(head, default), sources);
    }

    public void Flip(string name, Index at)
    {
        var bytes = Files.Read(name)!;
        bytes[at] ^= 1;
        File.WriteAllBytes(Files.PathOf(name), bytes);
    }

    public void Swap(string one, string other)
    {
        var (first, second) = (Files.Read(one)!, Files.Read(other)!);
        File.WriteAllBytes(Files.PathOf(one), second);
        File.WriteAllBytes(Files.PathOf(other), first);
    }

    /// <summary>Changes one or two of some files in one of five ways, and returns their names.</summary>
    public HashSet<string> Change(Random random, int kind, string[] names)
    {
        random.Shuffle(names);
        var (path, bytes) = (Files.PathOf(names[0]), Files.Read(names[0])!);
        switch (kind)
        {
            case 0:
                bytes[random.Next(random.Next(2) == 0 ? 16 : bytes.Length)] ^= (byte)(1 << random.Next(8)); // Often in a header.
                File.WriteAllBytes(path, bytes);
                break;
            case 1:
                File.WriteAllBytes(path, bytes[..random.Next(bytes.Length)]);
                break;
            case 2:
                File.Delete(path);
                break;
            case 3:
                var more = new byte[random.Next(1, 65)];
                random.NextBytes(more);
                File.AppendAllBytes(path, more);
                break;
            default:
                Swap(names[0], names[1]);
                return [names[0], names[1]];
        }

        return [names[0]];
    }

    public void Dispose() => System.IO.Directory.Delete(Directory, recursive: true);
}
