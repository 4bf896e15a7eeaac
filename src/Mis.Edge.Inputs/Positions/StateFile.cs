using Massif.Storage;

namespace Massif.Mis.Edge.Inputs.Positions;

/// <summary>A small file with state, such as the position of an input. It is always replaced as a whole.</summary>
/// <param name="directory">Its directory, for example that of the input; it is created when needed.</param>
/// <param name="name">Its name.</param>
internal sealed class StateFile(string directory, string name = "position")
{
    /// <summary>Gets the path of the file.</summary>
    public string Path { get; } = System.IO.Path.Combine(directory, name);

    /// <summary>Returns what was written last; null if there is nothing yet.</summary>
    /// <exception cref="IOException">The file cannot be read.</exception>
    public byte[]? Read()
    {
        try
        {
            return File.Exists(Path) ? File.ReadAllBytes(Path) : null;
        }
        catch (UnauthorizedAccessException denied)
        {
            throw new IOException(denied.Message, denied);
        }
    }

    /// <summary>Replaces the contents. After a crash or a power failure the file has the old or the new ones.</summary>
    /// <exception cref="IOException">The disk is full or faulty. The old contents remain.</exception>
    public void Write(ReadOnlySpan<byte> state)
    {
        Directory.CreateDirectory(directory);
        AtomicFile.Write(Path, state.ToArray(), isPrivate: true);
    }
}
