namespace Massif.Archive.Members;

/// <summary>Sends requests to the <see cref="BlockStore"/> of one member.</summary>
internal static class StoreClient
{
    /// <summary>Returns the result of a request.</summary>
    /// <exception cref="MemberException">The request failed.</exception>
    public static async Task<ReadOnlyMemory<byte>> AskAsync(
        IArchiveMembers? members, string member, StoreRequest kind, Action<BinaryWriter> write)
    {
        if (members?.Listed.Any(one => one.Id == member) is not true)
            throw new MemberException(member, "it was removed while it held a part of the archive") { IsPermanent = true };
        var reply = await members.AskAsync(member, StoreMessages.Encode(request =>
        {
            request.Write((byte)kind);
            write(request);
        }));
        return ResultOf(member, reply);
    }

    /// <summary>Returns the result in a reply.</summary>
    /// <exception cref="MemberException">The reply names a lost or damaged file.</exception>
    public static ReadOnlyMemory<byte> ResultOf(string member, ReadOnlyMemory<byte> reply)
    {
        using var reader = StoreMessages.Open(reply);
        return reader.ReadBoolean() ? reply[1..] : throw new MemberException(member, reader.ReadString()) { IsPermanent = true };
    }

    /// <summary>Returns the IDs of all files of a member.</summary>
    public static async Task<HashSet<ulong>> ListAsync(IArchiveMembers members, string member)
    {
        var (ids, after) = (new HashSet<ulong>(), 0UL);
        while (true)
        {
            using var reply = StoreMessages.Open(await AskAsync(members, member, StoreRequest.List, request => request.Write(after)));
            if (reply.ReadList(reply.ReadUInt64) is not [.., var last] page) return ids;
            ids.UnionWith(page);
            after = last;
        }
    }

    /// <summary>Deletes files of a member. Those that it does not have are ignored.</summary>
    public static Task DeleteAsync(IArchiveMembers members, string member, IReadOnlyCollection<ulong> ids) =>
        AskAsync(members, member, StoreRequest.Delete, request => request.WriteList(ids, request.Write));
}
