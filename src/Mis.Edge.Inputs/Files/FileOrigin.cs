using System.Text;
using Massif.Mis.Edge.Inputs.Positions;
using Massif.Mis.Edge.Processing.LogFiles;
using Massif.Storage;
using Massif.Storage.Marks;
using Microsoft.Win32.SafeHandles;
using static System.FormattableString;

namespace Massif.Mis.Edge.Inputs.Files;

/// <summary>The origin of the messages of one file. No two files that are being read have the same.</summary>
/// <remarks>
/// A mark's number is the offset after its message, followed by a checksum of the bytes before that offset. A file can have got other
/// contents since the mark was stored, for example because a power cut took its end. So the checksum is verified before the origin is
/// used, and a file that fails gets the next origin. Names are derived and not drawn, so that a crash before a save does not change them.
/// </remarks>
/// <param name="name">Distinguishes it from the others of its input.</param>
internal sealed class FileOrigin(string name)
{
    private const int ChecksumBits = 22;
    private const long OffsetMax = long.MaxValue >> ChecksumBits; // 2 TiB. Later messages get no marks.

    private UInt128 _origin;
    private long _lostEnd; // The offset up to which messages are read again; 0 for none.
    private bool _isRewound;

    /// <summary>Gets its name, which is saved with the position.</summary>
    public string Name { get; private set; } = name;

    /// <summary>Gets up to which offset the messages were stored when it was verified; null until then.</summary>
    public long? StoredOffset { get; private set; }

    /// <summary>Returns the origin of a file that is new to its input. A rotation does not change it.</summary>
    /// <remarks>The device is left out, because its number can differ after a reboot and between the machines of a pair.</remarks>
    public static FileOrigin Of(string path, in FileStatus status) =>
        Named(Invariant($"{Path.GetDirectoryName(path)} {status.Identity.Inode} {status.Created ?? status.Changed}"));

    /// <summary>Returns the origin for a text that identifies a file.</summary>
    public static FileOrigin Named(string text) => new(FilePosition.MarkOf(Encoding.UTF8.GetBytes(text)));

    /// <summary>Returns the origin for the next contents of a file.</summary>
    public FileOrigin Next(FileIdentity file) => Named(Invariant($"{Name} {file.Inode}"));

    /// <summary>Moves on to the first origin whose stored mark fits an open file, or that has none.</summary>
    /// <exception cref="IOException">The file cannot be read.</exception>
    public async Task VerifyAsync(FollowedFile file, InputOrigins origins, InputContext context, CancellationToken cancel)
    {
        while (true)
        {
            _origin = origins.Of(Name);
            var stored = await context.Sink.StoredNumber(context.Number, _origin, cancel);
            if (stored == 0 || Fits(file.Handle!, stored))
            {
                StoredOffset = stored >> ChecksumBits;
                return;
            }

            (Name, _lostEnd) = (Next(file.Identity).Name, 0);
        }
    }

    /// <summary>Moves an open file back to its <see cref="LostRange"/>, if it has one. Only the first call does anything.</summary>
    /// <exception cref="IOException">The file cannot be read.</exception>
    public async Task RewindAsync(FollowedFile file, InputOrigins origins, InputContext context, CancellationToken cancel)
    {
        if (_isRewound || !context.HasCores) return;
        var origin = origins.Of(Name);
        var progress = await context.Sink.StoredNumber(context.Number, LostRange.ProgressOf(origin), cancel);
        var end = progress == 0 ? 0 : await context.Sink.StoredNumber(context.Number, LostRange.EndOf(origin), cancel);
        _isRewound = true;
        if (progress >= end || !Fits(file.Handle!, end)) return;
        _lostEnd = end >> ChecksumBits;
        var offset = progress >> ChecksumBits;
        if (offset < file.Position.Offset) file.Position = FilePosition.At(file.Handle!, offset);
    }

    /// <summary>Returns the mark of a message, once the origin is verified.</summary>
    /// <param name="offset">Where the message ends in the file.</param>
    /// <param name="before">Bytes of the file that end there.</param>
    public SourceMark MarkAt(long offset, ReadOnlySpan<byte> before)
    {
        var marked = FilePosition.MarkedAt(offset);
        var origin = offset <= _lostEnd ? LostRange.ProgressOf(_origin) : _origin;
        return offset > OffsetMax || before.Length < marked ? default : new(origin, NumberOf(offset, before[^marked..]));
    }

    private static long NumberOf(long offset, ReadOnlySpan<byte> marked) =>
        (offset << ChecksumBits) | (Crc32C.Of(marked) & ((1L << ChecksumBits) - 1));

    private static bool Fits(SafeFileHandle file, long number)
    {
        var offset = number >> ChecksumBits;
        Span<byte> marked = stackalloc byte[FilePosition.MarkedAt(offset)];
        return RandomAccess.Read(file, marked, offset - marked.Length) == marked.Length && NumberOf(offset, marked) == number;
    }
}
