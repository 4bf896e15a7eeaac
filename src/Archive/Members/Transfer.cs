using System.Buffers;
using Massif.Archive.Blocks;

namespace Massif.Archive.Members;

/// <summary>A copy of one file that is on its way. It changes nothing in the archive until its result is recorded.</summary>
internal sealed class Transfer
{
    /// <summary>The most bytes of blocks in one request.</summary>
    public const int BytesMax = IArchiveMembers.MessageBytesMax - (64 * 1024);

    private Transfer(ArchiveFile source) => Source = source;

    /// <summary>Gets the file that is copied.</summary>
    public ArchiveFile Source { get; }

    /// <summary>Gets the first file ID of each of its requests.</summary>
    public IReadOnlyList<ulong> Requests { get; private init; } = [];

    /// <summary>Gets the members that were leaving when it began. A copy that lands on one of them is discarded.</summary>
    public IReadOnlySet<string> Excluded { get; private init; } = new HashSet<string>();

    /// <summary>Gets the result: files on members, or the blocks themselves if they return to the core.</summary>
    public Task<(List<MemberFile> Files, BufferFile? Blocks)> Result { get; private init; } = null!;

    /// <summary>Sends a file to members.</summary>
    /// <param name="members">The members.</param>
    /// <param name="source">The file.</param>
    /// <param name="kind"><see cref="StoreRequest.Build"/> or <see cref="StoreRequest.Put"/>.</param>
    /// <param name="channels">The channels of the request.</param>
    /// <param name="pieces">The consecutive pieces of the file. Each goes to one member.</param>
    /// <param name="excluded">The members that are leaving.</param>
    public static Transfer ToMembers(
        IArchiveMembers members,
        ArchiveFile source,
        StoreRequest kind,
        IReadOnlyList<string> channels,
        IReadOnlyList<(ulong Key, ulong Id, int Length)> pieces,
        IReadOnlySet<string> excluded)
    {
        return new(source) { Requests = [.. pieces.Select(piece => piece.Id)], Excluded = excluded, Result = SendAsync() };

        async Task<(List<MemberFile>, BufferFile?)> SendAsync()
        {
            var (files, offset) = (new List<MemberFile>(), 0L);
            foreach (var (key, id, length) in pieces)
            {
                var head = StoreMessages.Encode(writer =>
                {
                    writer.Write((byte)kind);
                    writer.Write(id);
                    writer.WriteList(channels, writer.Write);
                });
                var request = ArrayPool<byte>.Shared.Rent(head.Length + length);
                head.CopyTo(request, 0);
                await source.ReadAsync(offset, request.AsMemory(head.Length, length));
                var (member, reply) = await members.PlaceAsync(key, request.AsMemory(0, head.Length + length));
                ArrayPool<byte>.Shared.Return(request); // Not after a failure, when the request may still be queued.
                if (excluded.Contains(member)) throw new MemberException(member, "it was chosen although it is leaving");
                using var reader = StoreMessages.Open(StoreClient.ResultOf(member, reply));
                files.AddRange(reader.ReadList(() => new MemberFile(members, member, reader.ReadFile())));
                offset += length;
            }

            return (files, null);
        }
    }

    /// <summary>Fetches a file from its member.</summary>
    public static Transfer ToCore(MemberFile source)
    {
        return new(source) { Result = FetchAsync() };

        async Task<(List<MemberFile>, BufferFile?)> FetchAsync()
        {
            var bytes = new byte[source.Length];
            await source.ReadAsync(0, bytes);
            return ([], new(bytes));
        }
    }
}
