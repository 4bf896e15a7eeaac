using System.Buffers.Binary;
using System.Formats.Tar;
using System.IO.Compression;
using Massif.Configuration;
using Massif.RuleLanguages;

namespace Massif.Cli;

/// <summary>Reads the rule files in a ZIP or tar.gz archive, completely or not at all. It writes nothing to disk.</summary>
internal sealed class RuleArchive
{
    // SigmaHQ has about 4,000 rules in 10 MiB, and its repository has test data beside them.
    private const int MaxFiles = 200_000;
    private const long MaxRuleBytes = 256L * 1024 * 1024, MaxUnpackedBytes = 2L * 1024 * 1024 * 1024;

    private static readonly string[] Extensions = [".zip", ".gz", ".tgz"];

    private readonly Func<string, bool> _isRule;
    private readonly List<RuleText> _files = [];
    private long _ruleBytes;
    private long _unpackedBytes;
    private int _entries;

    private RuleArchive(Func<string, bool> isRule) => _isRule = isRule;

    private static ReadOnlySpan<byte> ZipMagic => "PK"u8;

    private static ReadOnlySpan<byte> GzipMagic => [0x1f, 0x8b];

    /// <summary>Returns whether a path is an archive by its name or, like a download without one, by its first bytes.</summary>
    public static bool IsArchive(string path)
    {
        // A pipe has no length, and must not lose its first bytes.
        if (new FileInfo(path) is not { Exists: true } info) return false;
        if (Extensions.Contains(info.Extension, StringComparer.OrdinalIgnoreCase)) return true;
        try
        {
            using var file = info.Length > 0 ? info.OpenRead() : null;
            return file is { CanSeek: true } && (StartsWith(file, ZipMagic) || StartsWith(file, GzipMagic));
        }
        catch (Exception error) when (error is IOException or UnauthorizedAccessException)
        {
            return false; // Reading it as a rule file reports the cause.
        }
    }

    /// <summary>Returns the rule files in the order of their names, without a directory that contains them all; none on errors.</summary>
    public static List<RuleText> Read(string path, Func<string, bool> isRule, ConfigErrors errors)
    {
        var archive = new RuleArchive(isRule);
        try
        {
            using var file = File.OpenRead(path);
            if (StartsWith(file, ZipMagic)) archive.ReadZip(file);
            else if (StartsWith(file, GzipMagic)) archive.ReadTarGzip(file);
            else throw new NotSupportedException("is neither a ZIP nor a tar.gz archive");
            return WithoutCommonDirectory(archive._files);
        }
        catch (Exception error) when (error is InvalidDataException or EndOfStreamException or FormatException or OverflowException)
        {
            errors.Add(path, 0, "", $"is cut off or damaged: {error.Message}");
        }
        catch (NotSupportedException error)
        {
            errors.Add(path, 0, "", error.Message);
        }
        catch (Exception error) when (error is IOException or UnauthorizedAccessException)
        {
            errors.Add(path, 0, "", $"cannot be read: {error.Message}");
        }

        return [];
    }

    private static bool StartsWith(FileStream file, ReadOnlySpan<byte> magic)
    {
        var head = new byte[magic.Length];
        var length = file.ReadAtLeast(head, head.Length, throwOnEndOfStream: false);
        file.Position = 0;
        return head.AsSpan(0, length).SequenceEqual(magic);
    }

    // GitHub puts a repository into a directory such as sigma-master.
    private static List<RuleText> WithoutCommonDirectory(List<RuleText> files)
    {
        var directories = files.Select(file => file.File[..(file.File.IndexOf('/', StringComparison.Ordinal) + 1)]).Distinct().ToList();
        var length = directories is [var only] ? only.Length : 0;
        return [.. files.Select(file => file with { File = file.File[length..] }).OrderBy(file => file.File, StringComparer.Ordinal)];
    }

    private void ReadZip(FileStream file)
    {
        using var zip = new ZipArchive(file, ZipArchiveMode.Read, leaveOpen: true);
        foreach (var entry in zip.Entries)
        {
            if (!Accepts(entry.FullName, entry.Length)) continue;
            using var content = entry.Open();
            Add(entry.FullName, content, entry.Length);
        }
    }

    private void ReadTarGzip(FileStream file)
    {
        CheckGzip(file);
        file.Position = 0;
        using var gzip = new GZipStream(file, CompressionMode.Decompress, leaveOpen: true);
        using var tar = new TarReader(gzip);
        while (tar.GetNextEntry() is { } entry)
        {
            if (Accepts(entry.Name, entry.Length) && entry.DataStream is { } content) Add(entry.Name, content, entry.Length);
        }
    }

    // GZipStream treats a file that is cut off as a shorter one, so the length is compared with the one in the last bytes.
    private void CheckGzip(FileStream file)
    {
        using var gzip = new GZipStream(file, CompressionMode.Decompress, leaveOpen: true);
        var buffer = new byte[64 * 1024];
        for (int read; (read = gzip.Read(buffer)) > 0;)
        {
            _unpackedBytes += read;
            if (_unpackedBytes > MaxUnpackedBytes) throw new NotSupportedException($"has more than {MaxUnpackedBytes >> 30} GiB unpacked");
        }

        file.Position = Math.Max(0, file.Length - sizeof(uint));
        file.ReadExactly(buffer, 0, sizeof(uint));
        if (_unpackedBytes == 0 || BinaryPrimitives.ReadUInt32LittleEndian(buffer) != _unpackedBytes)
            throw new InvalidDataException("the gzip data ends early");
    }

    private bool Accepts(string name, long length)
    {
        if (++_entries > MaxFiles) throw new NotSupportedException(FormattableString.Invariant($"has more than {MaxFiles:N0} files"));

        // macOS adds a file ._NAME with the attributes of each file.
        if (!_isRule(name) || Path.GetFileName(name).StartsWith("._", StringComparison.Ordinal)) return false;
        if (length is < 0 or > RuleFiles.FileBytesMax)
            throw new NotSupportedException($"has a rule file above {RuleFiles.FileBytesMax >> 20} MiB: {name}");
        _ruleBytes += length;
        return _ruleBytes <= MaxRuleBytes ? true : throw new NotSupportedException($"has more than {MaxRuleBytes >> 20} MiB of rules");
    }

    private void Add(string name, Stream content, long length)
    {
        var bytes = new byte[length];
        content.ReadExactly(bytes);
        name = name.Replace('\\', '/');
        _files.Add(new(name.StartsWith("./", StringComparison.Ordinal) ? name[2..] : name, TextEncodings.Decode(bytes)));
    }
}
