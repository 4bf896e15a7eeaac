using System.Buffers;
using System.Text;
using Massif.Configuration;
using Massif.Contracts;
using Massif.Reb.Kernel;
using Massif.Reb.Wire;
using Massif.Replicated.Decisions;

namespace Massif.Replicated.Notices;

/// <summary>Replaces the notice.</summary>
internal sealed class NoticeHandler() : DecisionHandler<string>(NoticeApi.Kind, "notice")
{
    private const int LengthMax = 200;

    public override NoticeBoard State { get; } = new();

    protected override string? Parse(string text, ConfigErrors errors)
    {
        if (text.Length <= LengthMax) return text.Trim();
        errors.Add(NoticeApi.Kind, 1, "", "is too long");
        return null;
    }

    protected override IReadOnlyList<Change> Describe(string request) => [Change.Of("notice.set", ("text", request))];

    protected override void Apply(string request, DecisionContext context, PastDecision entry) => State.Notice = new(request, entry.Number);
}

/// <summary>The replicated notice.</summary>
internal sealed class NoticeBoard : IOrderedApplication
{
    public NoticeResponse Notice { get; set; } = new("", 0);

    public string Name => "notice";

    public byte Version => 1;

    public bool LeavesOutEmptyState => true;

    public bool IsStoredWhenEmpty => false;

    public void BeginCut(long time)
    {
    }

    public void Apply(in BatchHeader header, ReadOnlyMemory<byte> payload)
    {
    }

    public void EndCut()
    {
    }

    public void Snapshot(IBufferWriter<byte> destination)
    {
        if (Notice.Version > 0) destination.Write(Encoding.UTF8.GetBytes(ApiJson.Write(Notice)));
    }

    public void Restore(ReadOnlySpan<byte> state) =>
        Notice = state.IsEmpty ? new("", 0) : ApiJson.TryRead<NoticeResponse>(state) ?? throw new FormatException("Invalid notice.");
}
