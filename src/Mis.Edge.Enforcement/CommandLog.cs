using System.Buffers.Binary;
using System.Collections.Immutable;
using System.Text;
using Massif.Reb.Protocol;
using Massif.Storage;

namespace Massif.Mis.Edge.Enforcement;

/// <summary>The commands of an edge on its disk: the last state that it accepted, and what has ended of it (K4).</summary>
internal sealed class CommandLog
{
    private const string Name = "commands";
    private const int FileBytes = 4 * 1024 * 1024;
    private const byte WholeRecord = 1;
    private const byte ChangeRecord = 2;
    private const byte EndRecord = 3;

    private readonly RecordLog _log;
    private readonly Dictionary<ulong, CommandOutcome> _ended = [];

    /// <summary>Opens the log.</summary>
    /// <exception cref="StorageFormatException">It has another format version.</exception>
    public CommandLog(IDisk disk)
    {
        _log = RecordLog.Open(disk, Name, FileBytes);
        _log.Scan(Read);
        Forget();
        if (_log.Damage.Count == 0) return;
        // The cores have the commands, so nothing is lost. But what is not certain must not take effect.
        (Damage, State) = (_log.Damage[0].Reason, CommandState.Empty);
        _ended.Clear();
        BeginFile();
    }

    /// <summary>Gets why the commands that were stored do not count; null if they do.</summary>
    public string? Damage { get; }

    /// <summary>Gets the last state.</summary>
    public CommandState State { get; private set; } = CommandState.Empty;

    /// <summary>Gets the commands in it that have ended here.</summary>
    public IReadOnlyDictionary<ulong, CommandOutcome> Ended => _ended;

    /// <summary>Adds a newer state.</summary>
    public void Add(CommandState state, CommandChange change)
    {
        State = state;
        Forget();
        if (_log.NeedsRoll) BeginFile();
        else if (change.IsShortFor(state)) _log.Append(ChangeRecord, BytesOf(state.Epoch, state.Index, change, []));
        else _log.Append(WholeRecord, BytesOf(state.Epoch, state.Index, CommandChange.WholeOf(state), _ended));
    }

    /// <summary>Adds that a command has ended.</summary>
    public void AddEnd(ulong command, CommandOutcome outcome)
    {
        _ended[command] = outcome;
        var body = new byte[9];
        BinaryPrimitives.WriteUInt64LittleEndian(body, command);
        body[8] = (byte)outcome;
        _log.Append(EndRecord, body);
    }

    /// <summary>What the cores do not want any more never comes back, so its end need not be known.</summary>
    private void Forget()
    {
        if (_ended.Count == 0) return;
        foreach (var gone in _ended.Keys.Except(State.Commands.Values.Select(one => one.Id)).ToList()) _ended.Remove(gone);
    }

    private void BeginFile()
    {
        _log.Roll(log => log.Append(WholeRecord, BytesOf(State.Epoch, State.Index, CommandChange.WholeOf(State), _ended)));
        _log.DropBefore(_log.NewestFile);
    }

    private static byte[] BytesOf(uint epoch, long index, CommandChange change, Dictionary<ulong, CommandOutcome> ended)
    {
        using var bytes = new MemoryStream();
        using var writer = new BinaryWriter(bytes);
        writer.Write(epoch);
        writer.Write(index);
        writer.Write(ended.Count);
        foreach (var (id, outcome) in ended)
        {
            writer.Write(id);
            writer.Write((byte)outcome);
        }

        writer.Write(change.Removed.Count);
        foreach (var target in change.Removed) writer.Write(target);
        writer.Write(change.Changed.Count);
        foreach (var command in change.Changed)
        {
            var one = new byte[command.Length];
            command.Write(one);
            writer.Write(one);
        }

        writer.Flush();
        return bytes.ToArray();
    }

    private void Read(RecordAddress address, byte kind, ReadOnlySpan<byte> body)
    {
        if (kind == EndRecord)
        {
            _ended[BinaryPrimitives.ReadUInt64LittleEndian(body)] = (CommandOutcome)body[8];
            return;
        }

        if (kind is not (WholeRecord or ChangeRecord))
            throw new StorageFormatException($"The commands have a record at {address} that this version cannot read.");
        using var reader = new BinaryReader(new MemoryStream(body.ToArray()), Encoding.UTF8);
        var (epoch, index) = (reader.ReadUInt32(), reader.ReadInt64());
        if (kind == WholeRecord) _ended.Clear();
        for (var left = reader.ReadInt32(); left > 0; left--) _ended[reader.ReadUInt64()] = (CommandOutcome)reader.ReadByte();
        var removed = ImmutableArray.CreateBuilder<string>();
        for (var left = reader.ReadInt32(); left > 0; left--) removed.Add(reader.ReadString());
        var count = reader.ReadInt32();
        var rest = body[(int)reader.BaseStream.Position..];
        var changed = new List<EdgeCommand>();
        for (; count > 0; count--)
            changed.Add(EdgeCommand.Read(ref rest) ?? throw new StorageFormatException($"The command at {address} cannot be read."));
        State = State.With(epoch, index, new(kind == WholeRecord, changed, removed));
    }
}
