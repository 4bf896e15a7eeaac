using System.Text;
using NSec.Cryptography;

namespace Massif.Ledger.Tests;

/// <summary>A holder with its directories, which is connected to one test ledger at a time.</summary>
internal sealed class TestHolder : IDisposable, ILedgerSource
{
    private readonly Key _key;

    public TestHolder(string id = "holder1")
    {
        _key = Domain.KeyOf(id);
        It = Create();
    }

    public static LedgerDomain Domain { get; } = new();

    public TestCopy Copy { get; } = new();

    public TestCopy State { get; } = new();

    public Holder It { get; private set; }

    public List<string> Log { get; } = [];

    /// <summary>Gets or sets what the cores serve; null if they are down.</summary>
    public TestLedger? Cores { get; set; }

    /// <summary>Gets or sets after how many requests the holder is interrupted.</summary>
    public int RequestsLeft { get; set; } = int.MaxValue;

    /// <summary>Gets the files of the log and the bodies.</summary>
    public Dictionary<string, byte[]> Files => Copy.Names.Where(name => name.Split('/')[0] is "log" or "bodies" or "seals")
        .ToDictionary(name => name, name => Copy.Files.Read(name)!);

    string ILedgerSource.Name => "cores";

    public static Task<(Checkpoint Checkpoint, LedgerReader Reader)> OpenAsync(string directory) =>
        CopyReader.OpenAsync(directory, origin => DomainPolicy.OfCores(Domain.Description, origin), (_, _) => { }, default);

    public Task<bool> FollowAsync(TestLedger ledger) => It.FollowAsync(Domain.Sign((Cores = ledger).Tree.Head, "core1", "core2"), default);

    public Task RestartAsync() => (It = Create()).CheckAsync(default);

    public Task ResumeAsync() => (It = Create()).ScrubAsync(continuePass: false, default);

    public HolderReport Report(params Witness[] witnesses) => HolderReport.Open(It.SignReport(witnesses), Domain.Description)!;

    public string ReadText(string name) => Encoding.UTF8.GetString(Copy.Files.Read(name)!);

    public void Dispose()
    {
        _key.Dispose();
        Copy.Dispose();
        State.Dispose();
    }

    async Task<byte[]?> ILedgerSource.GetTileAsync(Tile tile, CancellationToken cancel) =>
        Request() is { } cores ? await cores.GetTileAsync(tile, cancel) : null;

    async Task<IReadOnlyList<Body>> ILedgerSource.GetBodiesAsync(long first, bool ofSeals, CancellationToken cancel) =>
        Request() is { } cores ? await cores.GetBodiesAsync(first, ofSeals, cancel) : [];

    private TestLedger? Request() => RequestsLeft-- > 0 ? Cores : throw new OperationCanceledException();

    private Holder Create()
    {
        var holder = new Holder(Copy.Directory, State.Directory, Domain.Description, _key, Log.Add) { Clock = new TestClock() };
        holder.Connect(Domain.Description, [this]);
        return holder;
    }
}
