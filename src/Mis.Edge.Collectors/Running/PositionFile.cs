using System.Text;
using Massif.Mis.Edge.Inputs;
using Massif.Mis.Edge.Inputs.Positions;
using Massif.Storage.Marks;

namespace Massif.Mis.Edge.Collectors;

/// <summary>The file with the position of a collector. Its first line has the ID of the reading, which is part of every origin.</summary>
/// <remarks>
/// A collector without that line begins another reading, so no stored mark hides the records from a user who has deleted the file. With
/// both in one file, neither a crash nor the copy to the other machine of a pair can give a new position an old ID.
/// </remarks>
/// <param name="directory">The directory of the collector.</param>
/// <param name="context">The collector.</param>
internal sealed class PositionFile(string directory, InputContext context)
{
    private const string Prefix = "reading ";

    private readonly StateFile _file = new(directory);
    private string? _reading;
    private UInt128 _salt;

    /// <summary>Gets whether a position was deleted, and no other has been saved since.</summary>
    /// <remarks>The first write creates the directory, and one that is interrupted leaves a temporary file in it.</remarks>
    public bool IsLost => Load().Position is { } position
        ? position.AsSpan().SequenceEqual(Lost)
        : Directory.Exists(directory) && Directory.GetFiles(directory).Length == 0;

    // These stand for the position while a reading has none.
    private static ReadOnlySpan<byte> None => "none"u8;

    private static ReadOnlySpan<byte> Lost => "lost"u8;

    /// <summary>Returns the saved position; null if there is none.</summary>
    /// <exception cref="CollectorException">It cannot be read.</exception>
    public byte[]? Read() =>
        Load().Position is { } position && !None.SequenceEqual(position) && !Lost.SequenceEqual(position) ? position : null;

    /// <summary>Saves a position.</summary>
    /// <exception cref="CollectorException">It cannot be written.</exception>
    public void Write(byte[] position) => Save(_reading ?? Load().Reading ?? NewReading(), position);

    /// <summary>Returns a mark in this reading. A new reading is saved first, so that a crash does not change it.</summary>
    /// <exception cref="CollectorException">The file cannot be read or written.</exception>
    public SourceMark InReading(in SourceMark mark)
    {
        if (_reading is null) Begin();
        return mark with { Origin = mark.Origin ^ _salt };
    }

    private void Begin()
    {
        var (reading, position) = Load();
        if (reading is not null) Use(reading);
        else Save(NewReading(), position ?? (IsLost ? Lost : None));
    }

    private string NewReading() => context.HasCores && !Directory.Exists(directory)
        ? context.Sink.KeptReading(context.Number) ?? InputOrigins.FirstId
        : InputOrigins.NewId();

    private void Use(string reading)
    {
        if (reading != _reading) context.Sink.KeepReading(context.Number, reading);
        (_reading, _salt) = (reading, SourceMark.SaltOf(reading));
    }

    private (string? Reading, byte[]? Position) Load()
    {
        try
        {
            if (_file.Read() is not { } bytes) return default;
            var end = Array.IndexOf(bytes, (byte)'\n');
            var line = Encoding.UTF8.GetString(bytes, 0, Math.Max(end, 0));
            return line.StartsWith(Prefix, StringComparison.Ordinal) ? (line[Prefix.Length..], bytes[(end + 1)..]) : (null, bytes);
        }
        catch (IOException failure)
        {
            throw new CollectorException(CollectorFailure.Disk, $"cannot read {_file.Path}: {failure.Message}");
        }
    }

    private void Save(string reading, ReadOnlySpan<byte> position)
    {
        try
        {
            _file.Write([.. Encoding.UTF8.GetBytes($"{Prefix}{reading}\n"), .. position]);
            Use(reading);
        }
        catch (Exception failure) when (failure is IOException or UnauthorizedAccessException)
        {
            throw new CollectorException(CollectorFailure.Disk, $"cannot write {_file.Path}: {failure.Message}");
        }
    }
}
