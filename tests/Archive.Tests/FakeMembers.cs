using Massif.Archive.Members;

namespace Massif.Archive.Tests;

/// <summary>Real block stores behind a network that a test controls. A placed request is answered only by <see cref="Deliver"/>.</summary>
internal sealed class FakeMembers : IArchiveMembers, IDisposable
{
    private readonly string _root = Scratch.CreateDirectory("massif-members-").FullName;
    private readonly List<(string Member, byte[] Request, TaskCompletionSource<(string, ReadOnlyMemory<byte>)> Reply)> _placed = [];

    public SortedDictionary<string, ArchiveMember> States { get; } = new(StringComparer.Ordinal)
    {
        ["m1"] = new("m1", true, false, 0),
        ["m2"] = new("m2", true, false, 0),
    };

    public List<string> Warnings { get; } = [];

    public int Scans { get; private set; }

    public int InFlight => _placed.Count;

    public IReadOnlyList<ArchiveMember> Listed => [.. States.Values];

    public bool CanPlace => Usable.Count > 0;

    private List<ArchiveMember> Usable => [.. States.Values.Where(one => one is { IsAvailable: true, IsLeaving: false, IsFull: false })];

    public string[] FilesOf(string member) => Directory.GetFiles(Directory.CreateDirectory(Path.Combine(_root, member)).FullName);

    public void Set(string member, bool isAvailable = true, bool isLeaving = false) =>
        States[member] = new(member, isAvailable, isLeaving, States[member].Incarnation + 1);

    public Task<(string Member, ReadOnlyMemory<byte> Reply)> PlaceAsync(ulong key, ReadOnlyMemory<byte> request)
    {
        if (!CanPlace) throw new MemberException("", "no member is available");
        _placed.Add((Usable[(int)(key % (ulong)Usable.Count)].Id, request.ToArray(), new()));
        return _placed[^1].Reply.Task;
    }

    /// <summary>Lets a member process a placed request. The sender continues on this thread, which keeps histories repeatable.</summary>
    public void Deliver(int index = 0, bool losesReply = false)
    {
        var (member, request, reply) = _placed[index];
        _placed.RemoveAt(index);
        var body = States[member].IsAvailable ? Handle(member, request) : null;
        if (body is null || losesReply) reply.SetException(new MemberException(member, "timed out"));
        else reply.SetResult((member, body));
    }

    public Task<ReadOnlyMemory<byte>> AskAsync(string member, ReadOnlyMemory<byte> request) => States[member].IsAvailable
        ? Task.FromResult<ReadOnlyMemory<byte>>(Handle(member, request))
        : Task.FromException<ReadOnlyMemory<byte>>(new MemberException(member, "unreachable"));

    public void Warn(string problem) => Warnings.Add(problem);

    public void Dispose() => Directory.Delete(_root, recursive: true);

    private byte[] Handle(string member, ReadOnlyMemory<byte> request)
    {
        if (request.Span[0] == (byte)StoreRequest.Scan) Scans++;
        return new BlockStore(Path.Combine(_root, member), () => long.MaxValue).Handle(request, default);
    }
}
