using System.Text;

namespace Massif.Reb.Protocol.Tests.Registers;

/// <summary>The host of a gateway or replica. A signature is the text of signer and digest, which adversaries never compute.</summary>
internal sealed class RegisterHost(ushort self = 0) : IRegisterClientEffects, IRegisterReplicaEffects
{
    public Action<ReplicaId, RegisterRequest>? OnRequest { get; set; }

    public Action<ReplicaId, RegisterPageRequest>? OnPageRequest { get; set; }

    public List<StoredRegister> Disk { get; } = [];

    public List<RegisterError> Errors { get; } = [];

    public int Verifications { get; private set; }

    public bool CanPersist { get; set; } = true;

    public static Digest Key(int number) => new((ulong)number, 0, 0, 0);

    public static RegisterValue Value(RegisterStamp stamp, string data, long expires = long.MaxValue) =>
        new(stamp, expires, Encoding.UTF8.GetBytes(data));

    public static string? DataOf(RegisterValue? value) => value is null ? null : Encoding.UTF8.GetString(value.Data.Span);

    public SignedRegister Sign(SignedRegister value) => value with { Signer = self, Signature = SignatureOf(self, value) };

    public bool Verify(SignedRegister value)
    {
        Verifications++;
        return value.Signature.Span.SequenceEqual(SignatureOf(value.Signer, value));
    }

    public void Count(RegisterError error) => Errors.Add(error);

    public void Persist(StoredRegister stored) => Disk.Add(stored);

    public void Send(ReplicaId to, RegisterPageRequest request) => OnPageRequest?.Invoke(to, request);

    public void Send(ReplicaSet to, RegisterRequest request)
    {
        foreach (var replica in to) OnRequest?.Invoke(replica, request);
    }

    private static byte[] SignatureOf(ushort signer, SignedRegister value) => Encoding.UTF8.GetBytes($"{signer} {value.Id}");
}
