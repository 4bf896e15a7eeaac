using System.Text;
using Massif.Events;

namespace Massif.Client.Tests;

/// <summary>Four cores with three events.</summary>
public sealed class ThreeEvents : IAsyncLifetime
{
    /// <summary>When the events arrived, and their own time, in seconds since 1970.</summary>
    public const long Arrival = 10_000, OwnTime = 5_000;

    private const long Second = 1_000_000_000;

    public TestReplicas Replicas { get; private set; } = null!;

    public async Task InitializeAsync()
    {
        Replicas = await TestReplicas.StartAsync(isNewest: true);
        var order = new FakeOrder(Replicas.Domain.With());
        foreach (var replica in Replicas.Replicas) replica.Order = order;
        var batch = new BatchBuilder();
        Add(batch, "DC01.corp.example", "powershell.exe", "Deploy", "pam_unix(sshd:auth): failure");
        Add(batch, "DC01.corp.example", "powershell.exe", "Deploy", "payment timeout");
        Add(batch, "web-1", "nginx", "kim", "payment accepted");
        Replicas.Deliver(1, batch.Build());
        for (var i = 0; i < 4; i++) await Replicas.ArchiveAsync(i, last: 1);
    }

    public async Task DisposeAsync() => await Replicas.DisposeAsync();

    private static void Add(BatchBuilder batch, string host, string process, string user, string message)
    {
        var draft = new EventDraft();
        draft.Reset(Encoding.UTF8.GetBytes(message));
        draft.TimeObserved = Arrival * Second;
        draft.Time = OwnTime * Second;
        draft.Count = 1;
        draft.SetText(EventField.Message, Encoding.UTF8.GetBytes(message));
        draft.SetText(EventField.Host, Encoding.UTF8.GetBytes(host));
        draft.SetText(EventField.App, Encoding.UTF8.GetBytes(process));
        draft.SetText(EventField.UserName, Encoding.UTF8.GetBytes(user));
        draft.AddAttribute("took_ms"u8, 5);
        draft.AddAttribute("code"u8, process == "nginx" ? "503"u8 : "denied"u8);
        Assert.True(batch.TryAdd(draft));
    }
}
