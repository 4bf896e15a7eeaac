using System.Text;
using Massif.Storage;

namespace Massif.Archive;

/// <summary>Replaces small files so that a crash leaves the old or the new contents.</summary>
public static class AtomicFile
{
    /// <summary>Writes a text as UTF-8.</summary>
    /// <exception cref="IOException">The disk cannot be written.</exception>
    public static void Write(string path, string text)
    {
        var next = path + ".next";
        using (var file = File.Create(next))
        {
            file.Write(Encoding.UTF8.GetBytes(text));
            file.Sync();
        }

        File.Move(next, path, overwrite: true);
    }
}
