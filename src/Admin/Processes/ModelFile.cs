using System.Buffers;
using System.Text;
using System.Text.Unicode;
using System.Xml.Linq;
using Massif.Cep;
using Massif.Configuration;

namespace Massif.Admin;

/// <summary>Reads a process model in PNML or BPMN; its content decides which.</summary>
internal static class ModelFile
{
    private const int MebibytesMax = 16;

    /// <summary>Returns the Petri net of a file, and adds each approximation, choice and omission to the notes.</summary>
    /// <exception cref="InvalidDataException">The file is unreadable, invalid or unsupported.</exception>
    public static PetriNet Load(string path, List<string> notes, string? pool = null) => ProcessFile.ReadBytes(path, file =>
    {
        var root = RootOf(file);
        var net = root.Name.LocalName switch
        {
            "pnml" => pool is null ? PnmlReader.Read(root, notes) : throw new FormatException("is PNML, which has no pools"),
            "definitions" => new BpmnReader(notes).Read(root, pool),
            var other => throw new FormatException($"is neither PNML nor BPMN: the root element is <{other}>"),
        };
        return net.Transitions.Any(one => one.Activity.Length > 0) ? net : throw new FormatException("the model has no activities");
    });

    private static XElement RootOf(Stream file)
    {
        var (content, buffer) = (new ArrayBufferWriter<byte>(), new byte[8_192]);
        for (int read; (read = file.Read(buffer)) > 0; content.Write(buffer.AsSpan(0, read)))
            if (content.WrittenCount + read > MebibytesMax << 20) throw new FormatException($"exceeds {MebibytesMax} MiB");
        var bytes = content.WrittenSpan.ToArray();
        // ProM declares ISO-8859-1, and editors keep that declaration when they save UTF-8.
        var text = TextEncodings.Decode(bytes, Utf8.IsValid(bytes) ? null : DeclaredEncodingOf(bytes)).TrimStart('\uFEFF').TrimStart();
        using var check = ProcessFile.OpenXml(new StringReader(text));
        while (ProcessFile.Next(check))
        {
            // Building a tree takes time quadratic in its depth, so the depth is checked first.
        }

        using var xml = ProcessFile.OpenXml(new StringReader(text));
        return XElement.Load(xml, LoadOptions.SetLineInfo);
    }

    private static Encoding DeclaredEncodingOf(byte[] bytes)
    {
        using var xml = ProcessFile.OpenXml(new StringReader(TextEncodings.Decode(bytes).TrimStart()));
        return xml.Read() && xml.GetAttribute("encoding") is { } name && TextEncodings.Find(name) is { IsSingleByte: true } declared
            ? declared
            : throw new FormatException("is not UTF-8; save it as UTF-8, or name its encoding in the XML declaration");
    }
}
