using System.Text.Json;
using System.Text.Json.Serialization;

namespace Massif.Mis.Edge.Inputs.Containers;

/// <summary>A container that the input knows.</summary>
/// <param name="container">What the engine has said of it last.</param>
/// <param name="hasTerminal">Whether it has a terminal, which changes the form of its log.</param>
internal sealed class FollowedContainer(Container container, bool hasTerminal)
{
    private volatile LogPosition _position = LogPosition.Start;

    /// <summary>Gets or sets what the engine has said of it last.</summary>
    public Container Container { get; set; } = container;

    /// <summary>Gets whether it has a terminal.</summary>
    public bool HasTerminal => hasTerminal;

    /// <summary>Gets or sets how far its log was read. The reader of the log sets it, and others read it.</summary>
    public LogPosition Position
    {
        get => _position;
        set => _position = value;
    }

    /// <summary>Gets or sets whether its log was read to the end of its last run.</summary>
    public bool IsDone { get; set; }

    /// <summary>Gets or sets why its log cannot be read; null if it can.</summary>
    public string? Error { get; set; }

    /// <summary>Gets or sets the reader of its log; null if there is none.</summary>
    public Task<bool>? Reading { get; set; }

    /// <summary>Gets or sets when the container was started whose log <see cref="Reading"/> reads, as its engine writes it.</summary>
    public string ReadsRun { get; set; } = "";

    /// <summary>Gets or sets when the run began whose log was read to its end last.</summary>
    public string HasReadRun { get; set; } = "";

    /// <summary>Gets or sets the trouble that the log of the node has told last.</summary>
    public string? Told { get; set; }
}

/// <summary>One container in the saved position of the input.</summary>
/// <param name="Container">What the engine had said of it last.</param>
/// <param name="HasTerminal">Whether it has a terminal.</param>
/// <param name="Position">How far its log was read.</param>
/// <param name="IsDone">Whether that was the end of its last run.</param>
internal sealed record SavedContainer(Container Container, bool HasTerminal, LogPosition Position, bool IsDone);

/// <summary>The saved position of the input.</summary>
/// <param name="Version">The version of this form.</param>
/// <param name="Events">How far the events were read.</param>
/// <param name="Containers">All containers.</param>
internal sealed record SavedContainers(int Version, SourcePosition Events, IReadOnlyList<SavedContainer> Containers)
{
    /// <summary>The present version.</summary>
    public const int Current = 1;

    /// <summary>Gets the times of the events that came after the one at <see cref="Events"/>, although they are earlier.</summary>
    public IReadOnlyList<long>? OutOfOrder { get; init; }

    /// <summary>Gets the position of the records for the ledger; null if none were written.</summary>
    public SavedRecorder? Ledger { get; init; }

    /// <summary>Reads a saved position.</summary>
    /// <param name="bytes">The contents of the file.</param>
    /// <param name="path">Its path, for the message.</param>
    /// <exception cref="IOException">The file is damaged or of another version.</exception>
    public static SavedContainers Read(ReadOnlySpan<byte> bytes, string path)
    {
        try
        {
            var saved = JsonSerializer.Deserialize(bytes, SavedContainersJson.Default.SavedContainers);
            if (saved is { Version: Current, Containers: not null }) return saved;
        }
        catch (JsonException)
        {
            // The message below says what to do.
        }

        throw new IOException($"{path} is corrupt or has an unsupported version. Delete it to reread the logs from the beginning.");
    }

    /// <summary>Returns the contents of the file.</summary>
    public byte[] Write() => JsonSerializer.SerializeToUtf8Bytes(this, SavedContainersJson.Default.SavedContainers);
}

[JsonSerializable(typeof(SavedContainers))]
internal sealed partial class SavedContainersJson : JsonSerializerContext;
