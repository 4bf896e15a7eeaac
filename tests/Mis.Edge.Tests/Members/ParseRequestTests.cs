using Massif.Events;
using Massif.Get.Parsers;
using Massif.Get.Recognition;
using Massif.Mis.Edge.AccessPoints;
using Massif.Mis.Edge.Members;
using Massif.Mis.Edge.Processing.Parsers;

namespace Massif.Mis.Edge.Tests.Members;

/// <summary>What an edge sends to its members.</summary>
public sealed class ParseRequestTests
{
    private static readonly string[] KeptAtEdge =
        ["Zones", "Failures", "Earlier", "Years", "DefersTime", "RecordChannel", "IsZoneAssumed", "IsOfService"];

    private static readonly ReceiveContext Context = new()
    {
        Trusted = new(1, 2, TimeQuality.Unsync, ClockStep: true),
        ReceivedWallNanoseconds = 3,
        DefaultOffsetMinutes = -4,
        PeerAddress = IpAddress.FromIPv4(5),
        PeerPort = 6,
        PeerSubject = "a"u8.ToArray(),
        Transport = EventTransport.Tls,
        Replay = true,
        Forbidden = ForbiddenFields.Parse("source.ip"),
        Known = new()
        {
            MayHaveHeader = true,
            Host = "b"u8.ToArray(),
            HostCounts = true,
            Forbidden = ForbiddenFields.Parse("user.name"),
            PeerSubject = "c"u8.ToArray(),
            App = "d"u8.ToArray(),
            IsShipped = true,
            TimeCounts = true,
            IsTimeLocal = true,
            Text = "e"u8.ToArray(),
            ProcId = "f"u8.ToArray(),
            Time = 7,
            WrittenUntil = 8,
            Facility = 9,
            Severity = 1,
            Origin = "g"u8.ToArray(),
            Forwarded = "{}"u8.ToArray(),
            Labels = [MessageLabel.Of("h", "i")],
            Changes = [MessageLabel.Of("count", "2")],
            LeftOutBytes = 10,
        },
    };

    [Fact]
    public void A_request_has_every_property_that_parsers_can_read()
    {
        var receipt = new ParseRequestReader(Request()).ReadReceipt()!.Value;
        Assert.Equal(11, receipt.DefaultTime);
        AssertSame(Context with { Known = null }, receipt.Context with { Known = null }, default);
        AssertSame(Context.Known!, receipt.Context.Known!, new());

        static void AssertSame<T>(T sent, T read, T unset)
        {
            foreach (var property in typeof(T).GetProperties().Where(one => one.CanWrite && one.Name != "Known"))
            {
                if (KeptAtEdge.Contains(property.Name)) continue;
                var expected = Show(property.GetValue(sent));
                Assert.True(expected != Show(property.GetValue(unset)), $"{property.Name} needs a value in this test, and in the request.");
                Assert.Equal(expected, Show(property.GetValue(read)));
            }
        }

        static string? Show(object? value) => value switch
        {
            ReadOnlyMemory<byte> bytes => Convert.ToHexString(bytes.Span),
            IEnumerable<MessageLabel> labels => string.Join(' ', labels.Select(label => $"{Show(label.Name)}={Show(label.Value)}")),
            _ => value?.ToString(),
        };
    }

    [Fact]
    public void A_truncated_request_is_rejected()
    {
        var (request, worker) = (Request(), new ParseWorker(EventTranslator.Standard));
        for (var length = 0; length < request.Length; length++)
            Assert.Throws<InvalidDataException>(() => worker.Process(request.AsMemory(0, length)));
    }

    [Fact]
    public void A_setup_that_cannot_be_used_is_rejected_with_its_reason()
    {
        var plugin = PluginFile.Parse("gate.cfg", "[config]\n", new())! with { Text = "[other]\n" };
        var setup = ParserSetup.Write(ParserSet.Of([plugin]));
        Assert.Contains("gate.cfg", Assert.Throws<InvalidDataException>(() => new ParseWork().Prepare(setup)).Message);
        Assert.Throws<InvalidDataException>(() => new ParseWork().Prepare(setup.AsMemory(0, 3)));
    }

    private static byte[] Request()
    {
        var bundle = new MessageBundle();
        bundle.Begin(EventTranslator.Standard);
        bundle.Add(new Receipt { Context = Context, DefaultTime = 11 }, factBytes: 0);
        bundle.Add("text"u8, EventFlags.Truncated, isCut: true);
        return new ParseRequest().Write(0, bundle);
    }
}
