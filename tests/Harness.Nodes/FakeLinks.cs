using Massif.Domain;
using Massif.Reb.Links;

namespace Massif.Tests.Support;

/// <summary>Links that record the sent frames and the closed links.</summary>
public sealed class FakeLinks : ILinks
{
    private readonly HashSet<NodeIndex> _up = [];

    public List<(NodeIndex To, ReadOnlyMemory<byte> Frame)> Sent { get; } = [];

    public List<(NodeIndex To, string Reason)> Closed { get; } = [];

    public Dictionary<NodeIndex, string> VersionErrors { get; } = [];

    /// <summary>Gets or sets how many frames fit until the next <see cref="Take"/>.</summary>
    public int Capacity { get; set; } = int.MaxValue;

    public bool IsNearlyFull(NodeIndex to) => Sent.Count >= Capacity / 4 * 3;

    public bool TrySend(NodeIndex to, ReadOnlyMemory<byte> frame)
    {
        if (!IsUp(to) || Sent.Count == Capacity) return false;
        Sent.Add((to, frame));
        return true;
    }

    public bool IsUp(NodeIndex to) => _up.Contains(to);

    public string? VersionErrorOf(NodeIndex peer) => VersionErrors.GetValueOrDefault(peer);

    public void Close(NodeIndex to, string reason) => Closed.Add((to, reason));

    public FakeLinks With(params NodeIndex[] up)
    {
        _up.UnionWith(up);
        return this;
    }

    public void Down(NodeIndex node) => _up.Remove(node);

    /// <summary>Returns the frames sent so far, as copies, as from a real network.</summary>
    public List<(NodeIndex To, byte[] Frame)> Take()
    {
        var taken = Sent.ConvertAll(sent => (sent.To, sent.Frame.ToArray()));
        Sent.Clear();
        return taken;
    }
}
