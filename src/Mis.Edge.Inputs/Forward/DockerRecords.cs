using System.Net;
using System.Text;
using Massif.Get.Parsers;
using Massif.Get.Records;
using Massif.Mis.Edge.Inputs.Containers;

namespace Massif.Mis.Edge.Inputs.Forward;

/// <summary>Gives the records of Docker's log driver a host, and the labels that the input <c>containers</c> gives its lines.</summary>
/// <remarks>The driver names neither the host nor the image, unless its tag is <c>massif/{{.Hostname}}/{{.ImageName}}</c>.</remarks>
internal static class DockerRecords
{
    private const string TagStart = "massif";

    /// <summary>Returns the completed record, or the same one if it is not from Docker.</summary>
    /// <param name="record">A record of the Forward protocol.</param>
    /// <param name="sender">The address of the connection, which is the host unless the tag or the record names one.</param>
    public static SentRecord Complete(SentRecord record, IPAddress sender)
    {
        if (record.Facts is not { } facts || LabelOf(facts, "container_id"u8) is not { } id) return record;
        if (LabelOf(facts, "container_name"u8) is not { } name) return record;
        var (host, image) = LabelOf(facts, "tag"u8)?.Split('/', 3) is [TagStart, var named, var used] ? (named, used) : ("", "");
        facts = WithLabel(facts, "container", name.TrimStart('/'));
        facts = WithLabel(facts, "image", image);
        facts = WithLabel(facts, "id", id);
        if (facts.Host.IsEmpty) facts = WithHost(facts, host, sender);
        if (facts.App.IsEmpty && NameOf(ContainerLog.ProgramOf(image)) is { } program)
            facts = facts with { App = program, MayHaveHeader = false };
        return record with { Facts = facts };
    }

    private static MessageFacts WithHost(MessageFacts facts, string named, IPAddress sender)
    {
        if (NameOf(named) is { } host) return facts with { Host = host, HostCounts = true };
        return facts with { Host = NameOf(IPAddress.IsLoopback(sender) ? Environment.MachineName : sender.ToString()) };
    }

    private static MessageFacts WithLabel(MessageFacts facts, string name, string value)
    {
        var isNew = NameOf(value) is not null && LabelOf(facts, Encoding.UTF8.GetBytes(name)) is null;
        return isNew ? facts with { Labels = [.. facts.Labels, MessageLabel.Of(name, value)] } : facts;
    }

    private static byte[]? NameOf(string text) => Encoding.UTF8.GetBytes(text) is { Length: > 0 and <= byte.MaxValue } name ? name : null;

    private static string? LabelOf(MessageFacts facts, ReadOnlySpan<byte> name)
    {
        for (var i = 0; i < facts.Labels.Count; i++)
            if (facts.Labels[i].Name.Span.SequenceEqual(name)) return Encoding.UTF8.GetString(facts.Labels[i].Value.Span);
        return null;
    }
}
