using Massif.Client;
using Massif.Contracts;
using Massif.Domain;
using Massif.Vault;

namespace Massif.Admin;

/// <summary>The records in the directories of stopped cores and their wardens. It only reads them.</summary>
internal sealed class OfflineStore
{
    private static readonly EnumerationOptions Nearby = new() { RecurseSubdirectories = true, MaxRecursionDepth = 3 };

    private readonly ILookup<string, (string Source, string File)> _pieces;
    private readonly List<string> _custodians;
    private readonly Action<string> _say;
    private readonly int _quorum;

    public OfflineStore(IEnumerable<string> directories, Action<string> say)
    {
        var sources = directories.DistinctBy(path => Path.TrimEndingDirectorySeparator(Path.GetFullPath(path))).ToList();
        if (sources.Find(path => !Directory.Exists(path)) is { } absent) throw new EvidenceException($"{absent} is not a directory.");
        _say = say;
        _pieces = Find("*" + Piece.Extension).ToLookup(one => string.Concat(Path.GetFileName(one.File).Take(32)));
        _custodians = [.. Find(new ShareFile("").Location).Select(one => Path.GetDirectoryName(one.File)!)];
        // Anyone can encrypt a record to the domain's key, so f + 1 directories must have it. A faulty one can only raise f.
        var claims = Find("domain.yaml").Select(one => (one.File, DomainDescription.Load(one.File).Domain?.Quorums.Faults)).ToList();
        _quorum = 1 + (claims.Max(one => one.Faults)
            ?? throw new EvidenceException("None of the directories has a valid domain.yaml. Name the directories of the cores."));
        foreach (var (file, faults) in claims.Where(one => one.Faults == _quorum - 1 && claims.Exists(other => other.Faults < one.Faults)))
            say($"WARNING: {file} has f = {faults}, which is more than in other directories. If that is wrong, leave its directory out.");

        IEnumerable<(string Source, string File)> Find(string pattern) =>
            sources.SelectMany(source => Directory.EnumerateFiles(source, pattern, Nearby).Select(file => (source, file)));
    }

    public IEnumerable<string> Ids => _pieces.Select(group => group.Key).Where(EvidenceRecord.IsId).Order(StringComparer.Ordinal);

    /// <summary>Returns a record without signature and proofs.</summary>
    /// <exception cref="EvidenceException">There are too few pieces or key shares.</exception>
    public EvidenceExport Rebuild(string id)
    {
        var files = _pieces[id].Select(one => (one.Source, Bytes: Read(one.File))).ToList();
        var headers = files.GroupBy(one => one.Source, one => Piece.ReadAll(one.Bytes))
            .Select(ofSource => ofSource.SelectMany(pieces => pieces.Select(piece => piece.Header)));
        var header = new Votes(_quorum - 1).Items(headers).FirstOrDefault(one => one.ReadManifest()?.Id == id)
            ?? throw TooFew("an intact piece");
        var joiner = new PieceJoiner(header);
        foreach (var (source, bytes) in files) joiner.Add(source, bytes);
        foreach (var source in joiner.FalseSources) _say($"WARNING: {source} has a false piece of {id}, which was left out.");
        var ciphertext = joiner.Ciphertext ?? throw TooFew("a correct piece");
        var key = CustodyClient.UnwrapOffline(_custodians, header.WrapBytes())
            ?? throw TooFew("matching key shares. If the cores have wardens, name their directories too");
        return new(header, RecordCodec.Open(header, ciphertext, key));
    }

    private EvidenceException TooFew(string what) => new($"Fewer than {_quorum} of the directories have {what}.");

    private byte[] Read(string file)
    {
        try
        {
            return new FileInfo(file).Length is > 0 and <= EvidenceApi.MaxPieceBytes ? File.ReadAllBytes(file) : [];
        }
        catch (Exception error) when (error is IOException or UnauthorizedAccessException)
        {
            _say($"WARNING: {error.Message}");
            return [];
        }
    }
}
