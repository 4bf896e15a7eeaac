using System.Buffers;
using System.Text;
using System.Text.Json;
using Massif.Events;

namespace Massif.Outputs.Formats;

/// <summary>Repeats the labels of the pipeline step <c>geoip</c>, and those of a pod, under their ECS names.</summary>
internal static class EcsGeo
{
    private static readonly (byte[] Label, byte[] Member, bool IsNumber)[] Fields = [.. FieldsOf("source"), .. FieldsOf("destination")];

    /// <summary>Writes the fields of an event as JSON members, each after a comma.</summary>
    public static void Write(IBufferWriter<byte> destination, in EventView view)
    {
        for (var label = view.Attributes; label.MoveNext();)
        {
            if (PodLabels.NameOf(label) is { } ofPod)
                Encoding.UTF8.GetBytes(PodLabels.Member(ofPod, EventText.Decode(label.Value)), destination);
            foreach (var (name, member, isNumber) in Fields)
            {
                // An index would reject the whole event for a value of the wrong type.
                if (label.IsNumber != isNumber || !label.Name.SequenceEqual(name)) continue;
                destination.Write(member);
                destination.Write(isNumber
                    ? JsonSerializer.SerializeToUtf8Bytes(label.Number)
                    : JsonSerializer.SerializeToUtf8Bytes(EventText.Decode(label.Value)));
            }
        }
    }

    private static (byte[], byte[], bool)[] FieldsOf(string side)
    {
        return
        [
            Field("country", "geo.country_iso_code"), Field("city", "geo.city_name"),
            Field("asn", "as.number"), Field("as_org", "as.organization.name"),
        ];

        (byte[], byte[], bool) Field(string label, string name) =>
            (Encoding.UTF8.GetBytes($"{side}_{label}"), Encoding.UTF8.GetBytes($",\"{side}.{name}\":"), label == "asn");
    }
}
