using Massif.Configuration;

namespace Massif.Outputs.Destinations.Files;

/// <summary>The settings of an output to a file.</summary>
/// <param name="Path">Full path of the file, at the gateway.</param>
public sealed record FileDestinationOptions(string Path) : DestinationOptions
{
    /// <summary>Gets the size in MiB at which a new file begins.</summary>
    public int RotateMebibytes { get; init; } = 1024;

    /// <summary>Gets how many full files are kept beside the present one; null for all.</summary>
    public int? Keep { get; init; }

    /// <summary>Gets whether the records are packed with Zstandard.</summary>
    public bool Packs { get; init; }

    /// <inheritdoc />
    public override string FormatDefault => "ecs";

    /// <inheritdoc />
    public override string Target => Path;

    /// <summary>Reads the settings.</summary>
    public static FileDestinationOptions Read(YamlMap map)
    {
        var path = map.Value("path", text => IsFile(text) ? text : null, "an absolute path, such as /var/log/massif/events.jsonl");
        return new(path ?? "")
        {
            RotateMebibytes = (int)map.Integer("rotate_mib", 1, 1024 * 1024, 1024),
            Keep = map.Integer("keep", 0, 10_000, -1) is >= 0 and var keep ? (int)keep : null,
            Packs = map.Enum<FileCompression>("compress", FileCompression.None) == FileCompression.Zstd,
        };
    }

    private static bool IsFile(string path) => path.StartsWith('/') && !path.EndsWith('/');

    /// <inheritdoc />
    public override IDestination Create(DestinationContext context) => new FileDestination(this);
}

/// <summary>How the records of a file are packed.</summary>
internal enum FileCompression : byte
{
    /// <summary>Not at all.</summary>
    None,

    /// <summary>With Zstandard (RFC 8878).</summary>
    Zstd,
}
