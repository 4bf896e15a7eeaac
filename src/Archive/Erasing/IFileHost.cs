using System.Collections.Immutable;
using Massif.Archive.Blocks;
using Massif.Archive.Members;

namespace Massif.Archive;

/// <summary>What the erasure of local files and members' files needs of its archive.</summary>
internal interface IFileHost
{
    /// <summary>Gets the blocks of each file.</summary>
    IEnumerable<ImmutableList<ArchiveBlock>> Files { get; }

    /// <summary>Gets whether new blocks must be packed as they are, so that all cores build equal cold objects.</summary>
    bool PacksFirst { get; }

    /// <summary>Gets how many bytes may be written.</summary>
    long Room { get; }

    /// <summary>Replaces a file with a temporary one, if a function returns true under the archive's lock.</summary>
    void Replace(BlockFile file, string temporary, Func<bool> complete);

    /// <summary>Replaces a member's file with blocks on the core, unless it has been removed meanwhile.</summary>
    void Replace(MemberFile file, BufferFile blocks);
}
