using System.Globalization;
using Massif.Client;
using Massif.Contracts;
using Massif.Provisioning;

namespace Massif.Integration.Tests.Wardens;

/// <summary>The warden processes of a live domain, and a client that follows their renewals.</summary>
internal sealed class WardedDomain(LiveDomain domain) : IAsyncDisposable
{
    private readonly Dictionary<string, TestProcess> _wardens = [];

    public VotingClient Client { get; } = new DomainFollower(domain.Description, domain.Options.Certificate).Connect();

    public TestProcess this[string id] => _wardens[id];

    public string PathOf(string id, string name) => Path.Combine(domain.Home, NewWarden.FolderName, id, name);

    public int ChildOf(string id) => int.Parse(File.ReadAllText(PathOf(id, "data/child.pid")).Split(' ')[0], CultureInfo.InvariantCulture);

    public void Start(string id, string? home = null)
    {
        if (_wardens.Remove(id, out var old)) old.Dispose();
        _wardens[id] = new(domain.At($"warden-{id}.log"), ["warden", "-c", Path.Combine(home ?? PathOf(id, ""), NewWarden.FileName)]);
    }

    public async Task<CoreRenewal> UntilAsync(string id, Func<CoreRenewal, bool> holds)
    {
        CoreRenewal? core = null;
        await Wait.UntilAsync(
            async () => (core = (await Client.QueryAsync(RenewalApi.State, Empty.Value, default))?.Find(id)) is not null && holds(core),
            () => $"{core}\n{this[id].LastWords()}");
        return core!;
    }

    public async ValueTask DisposeAsync()
    {
        await Task.WhenAll(_wardens.Values.Where(warden => !warden.HasEnded).Select(warden => warden.TerminateAsync()));
        foreach (var warden in _wardens.Values) warden.Dispose();
        Client.Dispose();
    }
}
