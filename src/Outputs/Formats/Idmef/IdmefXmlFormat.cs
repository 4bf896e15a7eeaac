using System.Buffers;
using System.Globalization;
using System.Text;
using System.Xml.Linq;
using Massif.Configuration;
using Massif.Events;

namespace Massif.Outputs.Formats.Idmef;

/// <summary>IDMEF as in RFC 4765: one XML document per record, on one line.</summary>
/// <remarks>
/// The DTDs in use, of the RFC and of its drafts, disagree on the namespace and on the contents of AdditionalData. A document without
/// either is valid under both.
/// </remarks>
internal sealed class IdmefXmlFormat(XNamespace space) : IdmefFormat
{
    public const string Name = "idmef";
    public const string NamespaceKey = "xml_namespace";

    public override string MediaType => "text/xml";

    public static IdmefXmlFormat? Read(YamlMap to)
    {
        if (!to.Has(NamespaceKey)) return new(XNamespace.None);
        string[] known = ["http://iana.org/idmef", "urn:iana:xml:ns:idmef"];
        var name = to.Text(NamespaceKey);
        if (known.Contains(name)) return new(name);
        to.Error(NamespaceKey, $"is \"{name}\"", string.Join(", ", known));
        return null;
    }

    protected override void WriteAlert(IBufferWriter<byte> destination, IdmefAlert alert)
    {
        var severity = alert.Severity switch { <= 3 => "high", 4 => "medium", 5 => "low", _ => "info" };
        var references = alert.Techniques.Select(one => Element(
            "Reference", Attribute("origin", "vendor-specific"), Attribute("meaning", EcsAlarm.Framework),
            Text("name", one.Id), Text("url", one.Url)));
        var element = Element(
            "Alert",
            Attribute("messageid", alert.Id),
            Element(
                "Analyzer", Attribute("analyzerid", "massif"), Attribute("name", Scales.Product), Attribute("version", Scales.Version),
                Attribute("class", "SIEM")),
            Time("CreateTime", alert.Time),
            Time("DetectTime", alert.Start),
            Endpoint("Source", alert.Source, "original-user"),
            Endpoint("Target", alert.Target, "target-user"),
            Element("Classification", Attribute("text", alert.Classification), references),
            Element(
                "Assessment",
                Element("Impact", Attribute("severity", severity), Clean(alert.Text)),
                alert.Withdrawal is { } action ? Element("Action", Attribute("category", "other"), action) : null),
            alert.Replaces.Count == 0
                ? null
                : Element("CorrelationAlert", Text("name", "revision"), alert.Replaces.Select(id => Text("alertident", id))));
        destination.Write("<?xml version=\"1.0\" encoding=\"UTF-8\"?>"u8);
        Encoding.UTF8.GetBytes(
            Element("IDMEF-Message", Attribute("version", "1.0"), element).ToString(SaveOptions.DisableFormatting), destination);
    }

    // XML 1.0 cannot represent most control characters, or these two, even as character references.
    private static string Clean(string text) => EventText.Printable(text).Replace('\uFFFE', '\uFFFD').Replace('\uFFFF', '\uFFFD');

    private static XAttribute Attribute(string name, string value) => new(name, Clean(value));

    private XElement Element(string name, params object?[] content) => new(space + name, content);

    private XElement? Text(string name, string? text) => text is null ? null : Element(name, Clean(text));

    private XElement? Endpoint(string name, IdmefEndpoint? endpoint, string userType)
    {
        if (endpoint is null) return null;
        var address = endpoint.Address is { } ip
            ? Element("Address", Attribute("category", ip.IsIPv4 ? "ipv4-addr" : "ipv6-addr"), Text("address", ip.ToString()))
            : null;
        return Element(
            name,
            address is null && endpoint.Host is null ? null : Element("Node", Text("name", endpoint.Host), address),
            endpoint.User is null ? null : Element("User", Element("UserId", Attribute("type", userType), Text("name", endpoint.User))),
            endpoint.Port is null ? null : Element("Service", Element("port", endpoint.Port)));
    }

    private XElement Time(string name, long nanoseconds)
    {
        const long Second = 1_000_000_000, SecondsFrom1900 = 2_208_988_800;
        var stamp = ulong.CreateTruncating((((Int128)nanoseconds + (SecondsFrom1900 * Second)) << 32) / Second); // NTP wraps in 2036.
        var text = string.Create(CultureInfo.InvariantCulture, $"0x{stamp >> 32:x8}.0x{stamp & uint.MaxValue:x8}");
        return Element(name, Attribute("ntpstamp", text), Rfc3339.ToString(nanoseconds));
    }
}
