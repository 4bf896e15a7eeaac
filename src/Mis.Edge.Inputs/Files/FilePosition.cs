using System.Security.Cryptography;
using System.Text.Json;
using System.Text.Json.Serialization;
using Massif.Get.Records;
using Massif.Mis.Edge.Processing.LogFiles;
using Microsoft.Win32.SafeHandles;

namespace Massif.Mis.Edge.Inputs.Files;

/// <summary>How far a file was read.</summary>
/// <param name="Offset">Where the next message begins, in bytes.</param>
/// <param name="Mark">Identifies the bytes before it, so that other contents in the same file are noticed.</param>
/// <param name="Skips">Whether the offset is inside a message that was cut; its rest is skipped.</param>
internal readonly record struct FilePosition(long Offset, string Mark, bool Skips)
{
    /// <summary>Most bytes that the mark covers. The times in them differ from those in every other file.</summary>
    public const int MarkedBytesMax = 256;

    private const int HashBytes = 16;

    /// <summary>Gets the position in a file that was not read yet.</summary>
    public static FilePosition Start { get; } = new(0, "", Skips: false);

    /// <summary>Gets the lines after the offset that were already passed on as part of a joined container line.</summary>
    [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingDefault)]
    public JoinedLines Joined { get; init; }

    /// <summary>Gets where the offset is in an envelope of records.</summary>
    [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingDefault)]
    public EnvelopePlace Envelope { get; init; }

    /// <summary>Gets how far the compressed data at the offset was read; null if none was.</summary>
    [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingDefault)]
    public ArchivePosition? Unpacked { get; init; }

    /// <summary>Gets how many bytes before the offset the mark covers.</summary>
    [JsonIgnore]
    public int MarkedBytes => MarkedAt(Offset);

    /// <summary>Returns how many bytes before an offset a mark covers.</summary>
    public static int MarkedAt(long offset) => (int)Math.Min(offset, MarkedBytesMax);

    /// <summary>Returns the mark of a message, or of the bytes before an offset.</summary>
    public static string MarkOf(ReadOnlySpan<byte> before) =>
        before.IsEmpty ? "" : Convert.ToHexStringLower(SHA256.HashData(before).AsSpan(0, HashBytes));

    /// <summary>Returns the position at an offset of an open file. Reading goes on with the next message that begins there.</summary>
    public static FilePosition At(SafeFileHandle file, long offset)
    {
        Span<byte> before = stackalloc byte[MarkedAt(offset)];
        before = before[..RandomAccess.Read(file, before, offset - before.Length)];
        return before.Length < MarkedAt(offset) ? Start : new(offset, MarkOf(before), Skips: offset > 0);
    }

    /// <summary>Returns whether a file has the same bytes before the offset, so that it can be read from there.</summary>
    public bool Fits(SafeFileHandle file) => Offset == 0 || At(file, Offset).Mark == Mark;
}

/// <summary>How far compressed data was read.</summary>
/// <param name="Messages">The number of messages that were passed on.</param>
/// <param name="Mark">Identifies the last of them, so that other contents are noticed.</param>
internal sealed record ArchivePosition(long Messages, string Mark)
{
    /// <summary>Gets where they begin in the decompressed text, whose start was read from another file; null at its start.</summary>
    [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingDefault)]
    public FilePosition? From { get; init; }
}

/// <summary>One file in the saved position of the input.</summary>
/// <param name="Path">Its path.</param>
/// <param name="Device">The number of its file system.</param>
/// <param name="Inode">Its number there.</param>
/// <param name="Position">How far it was read.</param>
/// <param name="Modified">When it was written, nanoseconds since 1970 UTC.</param>
/// <param name="IsDone">Whether it was read to its end a while after its rotation.</param>
/// <param name="Missing">Since when it cannot be found; null if it is there.</param>
/// <param name="Target">Where the links in its path led; null if there were none.</param>
/// <param name="Owner">The number of its user; null if it is not known.</param>
/// <param name="Origin">The <see cref="FileOrigin.Name"/> of its messages; null in the position of a release without marks.</param>
/// <param name="Beginning">The <see cref="FollowedFile.Beginning"/>.</param>
internal sealed record SavedFile(
    string Path,
    ulong Device,
    ulong Inode,
    FilePosition Position,
    long Modified,
    bool IsDone,
    DateTimeOffset? Missing,
    string? Target = null,
    uint? Owner = null,
    string? Origin = null,
    string? Beginning = null);

/// <summary>The saved position of the input.</summary>
/// <param name="Version">The version of this form.</param>
/// <param name="Files">All files.</param>
/// <param name="Former">The <see cref="ReadTexts.Former"/>; null in the position of a release that did not keep them.</param>
/// <param name="Losses">The <see cref="FileLosses.Pending"/>.</param>
internal sealed record SavedFiles(
    int Version, IReadOnlyList<SavedFile> Files, IReadOnlyList<ReadText>? Former = null, IReadOnlyList<FileLoss>? Losses = null)
{
    /// <summary>The present version.</summary>
    public const int Current = 1;

    /// <summary>Reads a saved position.</summary>
    /// <param name="bytes">The contents of the file.</param>
    /// <param name="path">Its path, for the message.</param>
    /// <exception cref="IOException">The file is damaged or of another version.</exception>
    public static SavedFiles Read(ReadOnlySpan<byte> bytes, string path)
    {
        try
        {
            var saved = JsonSerializer.Deserialize(bytes, SavedFilesJson.Default.SavedFiles);
            if (saved is { Version: Current, Files: not null }) return saved;
        }
        catch (JsonException)
        {
            // The message below says what to do.
        }

        throw new IOException($"{path} is corrupt or has an unsupported version. Delete it to reread the files from the beginning.");
    }

    /// <summary>Returns the contents of the file.</summary>
    public byte[] Write() => JsonSerializer.SerializeToUtf8Bytes(this, SavedFilesJson.Default.SavedFiles);
}

[JsonSerializable(typeof(SavedFiles))]
internal sealed partial class SavedFilesJson : JsonSerializerContext;
