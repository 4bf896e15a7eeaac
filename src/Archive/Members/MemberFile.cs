using Massif.Archive.Blocks;
using Massif.Archive.Search;

namespace Massif.Archive.Members;

/// <summary>A file of packed blocks on a member, as the core's catalog lists it. It never changes.</summary>
internal sealed class MemberFile : ArchiveFile, IRemoteFile
{
    private const int ReadBytesMax = 8 * 1024 * 1024;

    private readonly IArchiveMembers? _members;

    /// <summary>Describes a file.</summary>
    /// <param name="members">The way to the member; null if the archive was opened without its members.</param>
    /// <param name="member">The ID of the member.</param>
    /// <param name="file">The ID of the file, its channel and its blocks.</param>
    public MemberFile(IArchiveMembers? members, string member, (ulong Id, string Channel, List<HeldBlock> Blocks) file)
        : base(file.Channel)
    {
        (_members, Member, Id) = (members, member, file.Id);
        foreach (var block in file.Blocks) Add(block.Head, block.IndexCheck);
    }

    public string Member { get; }

    /// <summary>Gets its ID, which no other file of any member ever has.</summary>
    public ulong Id { get; }

    public override string Path => NameOf(Id);

    /// <summary>Gets its blocks, as the catalog stores them.</summary>
    public List<HeldBlock> Held => [.. Blocks.Select(block => new HeldBlock(block.Head, block.IndexCheck!.Value))];

    /// <summary>Returns the name of a file in the directory of a member.</summary>
    public static string NameOf(ulong id) => FormattableString.Invariant($"{id:x16}.events");

    /// <summary>Returns the same file without the blocks that reach beyond a position. Their bytes stay on the member, unused.</summary>
    public MemberFile UpTo(ulong position) => new(_members, Member, (Id, Channel, Held.FindAll(block => block.Head.Last <= position)));

    public override IOException DamagedAt(long offset) => new MemberException(Member, base.DamagedAt(offset).Message)
    {
        IsPermanent = true,
    };

    public override bool IsPermanent(IOException failure) => failure is MemberException { IsPermanent: true };

    public override void Read(long offset, Span<byte> bytes)
    {
        for (var read = 0; read < bytes.Length; read += ReadBytesMax)
            FetchAsync(offset + read, bytes.Length - read).GetAwaiter().GetResult().Span.CopyTo(bytes[read..]);
    }

    public override async Task ReadAsync(long offset, Memory<byte> bytes)
    {
        for (var read = 0; read < bytes.Length; read += ReadBytesMax)
            (await FetchAsync(offset + read, bytes.Length - read)).CopyTo(bytes[read..]);
    }

    public async Task<List<byte[]>> ScanAsync(SearchQuestion question, IReadOnlyList<ArchiveBlock> blocks)
    {
        using var reply = StoreMessages.Open(await StoreClient.AskAsync(_members, Member, StoreRequest.Scan, request =>
        {
            request.WriteQuestion(question);
            request.WriteList(blocks, block =>
            {
                request.Write(((MemberFile)block.File).Id);
                request.Write(block.Offset);
                request.Write(block.Head.Check);
                request.Write(block.IndexCheck!.Value);
            });
        }));
        return reply.ReadList(() => reply.ReadBytes(reply.ReadInt32()));
    }

    private Task<ReadOnlyMemory<byte>> FetchAsync(long offset, int length) =>
        StoreClient.AskAsync(_members, Member, StoreRequest.Read, request =>
        {
            request.Write(Id);
            request.Write(offset);
            request.Write(Math.Min(length, ReadBytesMax));
        });
}
