using System.Xml;
using System.Xml.Linq;

namespace Massif.Admin;

/// <summary>Streams an XML report, and loads one small element at a time. It expands no entity and resolves nothing.</summary>
internal sealed class ScanXml : IDisposable
{
    private const int DepthMax = 64, NodesMax = 2_000_000;

    private readonly BoundedStream _stream;
    private readonly XmlReader _reader;

    public ScanXml(ScanInput input)
    {
        XmlGuard.Check(input.Head);
        _stream = input.Open();
        _stream.BeginItem();
        // Banners bring invalid bytes and control characters into real reports.
        var text = new StreamReader(_stream, bufferSize: 64 * 1024);
        while (text.Peek() is ' ' or '\t' or '\r' or '\n') text.Read();
        _reader = XmlReader.Create(text, new XmlReaderSettings
        {
            DtdProcessing = DtdProcessing.Ignore,
            XmlResolver = null,
            CheckCharacters = false,
            IgnoreComments = true,
            IgnoreWhitespace = true,
        });
        _reader.MoveToContent();
    }

    /// <summary>Gets the name of the current element.</summary>
    public string Name => _reader.LocalName;

    /// <summary>Gets an attribute of the current element; empty if it is missing.</summary>
    public string this[string attribute] => _reader.GetAttribute(attribute) ?? "";

    /// <summary>Moves to each child of the current element, and returns its name.</summary>
    public IEnumerable<string> Children()
    {
        if (_reader.IsEmptyElement) yield break;
        for (var depth = _reader.Depth; Next() && _reader.Depth > depth; _stream.BeginItem())
            if (_reader.NodeType == XmlNodeType.Element && _reader.Depth == depth + 1) yield return Name;
    }

    /// <summary>Loads the current element.</summary>
    public XElement Load()
    {
        var nodes = 0;
        return Load(ref nodes);
    }

    /// <summary>Reads to the end, so that a second document is not silently ignored.</summary>
    public void End()
    {
        while (Next()) _stream.BeginItem();
    }

    public void Dispose()
    {
        _reader.Dispose();
        _stream.Dispose();
    }

    private bool Next() => _reader.Depth < DepthMax ? _reader.Read() : throw new FormatException("the XML is nested too deeply");

    private XElement Load(ref int nodes)
    {
        var (element, isEmpty) = (new XElement(Name), _reader.IsEmptyElement);
        if (_reader.AttributeCount > 256) throw new FormatException("an XML element has too many attributes");
        while (_reader.MoveToNextAttribute())
            if (_reader.NamespaceURI == "") element.SetAttributeValue(Name, _reader.Value);
        _reader.MoveToElement();
        while (!isEmpty && Next() && _reader.NodeType != XmlNodeType.EndElement)
        {
            if (++nodes > NodesMax) throw new FormatException($"a single entry has more than {NodesMax:N0} XML nodes");
            element.Add(_reader.NodeType == XmlNodeType.Element ? Load(ref nodes) : (XNode)new XText(_reader.Value));
        }

        return element;
    }
}
