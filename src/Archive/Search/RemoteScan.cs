using Massif.Archive.Blocks;

namespace Massif.Archive.Search;

/// <summary>A file whose blocks are searched by the member that holds it.</summary>
internal interface IRemoteFile
{
    /// <summary>Gets the ID of the member.</summary>
    string Member { get; }

    /// <summary>Searches blocks in any files of that member.</summary>
    /// <returns>The <see cref="BlockResults"/> of the first blocks, at least one. One that is too large to send is empty.</returns>
    /// <exception cref="IOException">The member cannot search the first block.</exception>
    Task<List<byte[]>> ScanAsync(SearchQuestion question, IReadOnlyList<ArchiveBlock> blocks);
}

/// <summary>Fetches the results for the blocks of one member, one request ahead of their use.</summary>
/// <remarks>A failure surfaces only when its block is needed, so a page that ends before that block is still answered.</remarks>
internal sealed class RemoteScan
{
    private const int BlocksMax = 1_024; // Per request. The first requests are smaller, because a page often needs only one block.

    private readonly SearchQuestion _question;
    private readonly List<ArchiveBlock> _blocks;
    private readonly Queue<byte[]> _results = [];
    private Task<List<byte[]>>? _request;
    private int _received;

    private RemoteScan(SearchQuestion question, List<ArchiveBlock> blocks)
    {
        (_question, _blocks) = (question, blocks);
        _request = RequestAsync();
    }

    /// <summary>Returns a result for each block, in their order. All members that hold some of them work at the same time.</summary>
    /// <param name="blocks">The blocks.</param>
    /// <param name="question">The question.</param>
    /// <param name="read">Computes the result for a block on this machine.</param>
    /// <param name="decode">Reads a result that a member computed.</param>
    /// <param name="cancel">Ends the search.</param>
    public static IEnumerable<T> Each<T>(
        IReadOnlyList<ArchiveBlock> blocks,
        SearchQuestion question,
        Func<ArchiveBlock, CancellationToken, T> read,
        Func<BinaryReader, T> decode,
        CancellationToken cancel)
    {
        var members = blocks
            .Where(IsRemote)
            .GroupBy(block => ((IRemoteFile)block.File).Member)
            .ToDictionary(held => held.Key, held => new RemoteScan(question, [.. held]));
        using var local = ReadAhead.Each(blocks.Where(block => !IsRemote(block)), read, question.Turn, cancel).GetEnumerator();
        foreach (var block in blocks)
        {
            if (!IsRemote(block))
            {
                local.MoveNext();
                yield return local.Current;
            }
            else if (members[((IRemoteFile)block.File).Member].Take(cancel) is { Length: > 0 } result)
            {
                using var reader = new BinaryReader(new MemoryStream(result));
                yield return decode(reader);
            }
            else
            {
                yield return read(block, cancel); // The block is smaller than its result, so it is fetched.
            }
        }

        bool IsRemote(ArchiveBlock block) => question.IsSelfContained && block is { File: IRemoteFile, Erased: null };
    }

    private byte[] Take(CancellationToken cancel)
    {
        if (_results.Count > 0) return _results.Dequeue();
        _question.Turn?.Release();
        var results = Await(_request ?? RequestAsync(), cancel);
        _question.Turn?.Yield();
        foreach (var result in results) _results.Enqueue(result);
        var mayBeEnough = _question is { Result: SearchResult.Events, SortBy: null } && results.Count < NextCount;
        _received += results.Count;
        _request = _received < _blocks.Count && !mayBeEnough ? RequestAsync() : null;
        return _results.Dequeue();
    }

    private List<byte[]> Await(Task<List<byte[]>> request, CancellationToken cancel)
    {
        try
        {
            return request.WaitAsync(cancel).GetAwaiter().GetResult();
        }
        catch (IOException failure) when (_blocks[_received].File.IsPermanent(failure))
        {
            _blocks[_received].File.MarkDamaged(_blocks[_received].Offset);
            throw;
        }
    }

    private int NextCount => Math.Min(Math.Clamp(2 * _received, 2, BlocksMax), _blocks.Count - _received);

    private Task<List<byte[]>> RequestAsync() =>
        ((IRemoteFile)_blocks[_received].File).ScanAsync(_question, _blocks.GetRange(_received, NextCount));
}
