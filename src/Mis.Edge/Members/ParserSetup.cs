using System.IO.Compression;
using Massif.Configuration;
using Massif.Mis.Edge.Processing.Parsers;

namespace Massif.Mis.Edge.Members;

/// <summary>The parsers of an edge as its members get them, in order: built-in files by name, the edge's own with their text.</summary>
internal static class ParserSetup
{
    private enum Kind : byte
    {
        Builtin,
        Parser,
        Plugin,
    }

    /// <summary>Returns the setup for a set of parsers.</summary>
    public static byte[] Write(ParserSet parsers)
    {
        using var bytes = new MemoryStream();
        using (var writer = new BinaryWriter(new DeflateStream(bytes, CompressionLevel.Fastest, leaveOpen: true)))
        {
            writer.Write(parsers.Files.Count);
            foreach (var file in parsers.Files)
            {
                writer.Write((byte)(file.Text is null ? Kind.Builtin : file.Plugin is null ? Kind.Parser : Kind.Plugin));
                writer.Write(file.File);
                writer.Write(file.Text ?? "");
            }
        }

        return bytes.ToArray();
    }

    /// <summary>Compiles the parsers of a setup. It reads no file.</summary>
    /// <exception cref="InvalidDataException">The setup is malformed, or has a parser that cannot be used.</exception>
    public static ParserSet Read(ReadOnlyMemory<byte> setup)
    {
        using var reader = new BinaryReader(new DeflateStream(new MemoryStream(setup.ToArray()), CompressionMode.Decompress));
        var files = new List<ParserOfFile>();
        try
        {
            for (var left = reader.ReadInt32(); left > 0; left--)
                files.Add(Compile((Kind)reader.ReadByte(), reader.ReadString(), reader.ReadString()));
        }
        catch (Exception failure) when (failure is IOException or FormatException)
        {
            throw new InvalidDataException($"the parsers of the edge are malformed: {failure.Message}", failure);
        }

        return ParserSet.Of(files);
    }

    private static ParserOfFile Compile(Kind kind, string file, string text)
    {
        var errors = new ConfigErrors();
        var parser = kind switch
        {
            Kind.Parser => ParserFile.Parse(file, text, errors),
            Kind.Plugin => PluginFile.Parse(file, text, errors),
            _ => ParserSet.Standard.Files.FirstOrDefault(one => one.File == file),
        };
        return parser ?? throw new InvalidDataException(errors.None ? $"{file} is not a built-in parser" : errors.Items[0].ToString());
    }
}
