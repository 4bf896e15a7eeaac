using System.Buffers.Binary;
using System.Text;
using Massif.Domain;
using Massif.Mis.Edge.Settings;
using Massif.Provisioning;

namespace Massif.Integration.Tests.Cli;

/// <summary>Checks that work without Massif: the format of the keys, and the signature of a start.</summary>
[Trait(Tier.Name, Tier.System)]
public sealed class OpensslTests : IDisposable
{
    private readonly TemporaryDirectory _directory = new();
    private readonly NodeConfig _core1;

    public OpensslTests()
    {
        Assert.Empty(DomainMaker.Create(_directory["domain"], new() { Name = "acme", RulesText = "rules: []\n" }));
        _core1 = NodeConfig.Load(_directory["domain/nodes/core1/node.yaml"], EdgeOptions.Read).Config!;
    }

    public void Dispose()
    {
        _core1.Dispose();
        _directory.Dispose();
    }

    [ToolFact("openssl")]
    public async Task Openssl_reads_every_private_key_and_finds_the_public_half_of_the_description()
    {
        const string End = "-----END PRIVATE KEY-----\n";
        var blocks = File.ReadAllText(_directory["domain/nodes/core1/key.pem"]).Split(End, StringSplitOptions.RemoveEmptyEntries);
        var found = new List<string>();
        foreach (var block in blocks)
            found.Add(KeyIn(await Openssl("pkey", "-in", _directory.Write("one.pem", block + End), "-pubout")));
        Assert.Equal([PinnedKey("public_key"), PinnedKey("agreement_key"), PinnedKey("signature_key")], found);
    }

    [ToolFact("openssl")]
    public async Task Openssl_verifies_who_signed_a_start()
    {
        byte[] statement = [1, 2, 3];
        var signer = new StatementSigner(_core1.Domain, _core1.Index, _core1.Keys.Signature);
        await File.WriteAllBytesAsync(_directory["signature"], signer.Sign(statement));

        Assert.True(await Verifies("core1", epoch: 1, statement));
        Assert.False(await Verifies("core2", epoch: 1, statement));
        Assert.False(await Verifies("core1", epoch: 2, statement));
        Assert.False(await Verifies("core1", epoch: 1, [1, 2, 4]));
    }

    private async Task<bool> Verifies(string id, uint epoch, byte[] statement)
    {
        var message = new List<byte>();
        Add("massif statement 1"u8);
        Add("acme"u8);
        AddNumber(epoch);
        Add(Encoding.UTF8.GetBytes(id));
        Add(statement);
        await File.WriteAllBytesAsync(_directory["message"], [.. message]);
        var key = _directory.Write("public.pem", $"-----BEGIN PUBLIC KEY-----\n{PinnedKey("signature_key")}\n-----END PUBLIC KEY-----\n");
        var result = await Shell.RunAsync(
            "openssl",
            ["pkeyutl", "-verify", "-pubin", "-inkey", key, "-rawin", "-in", _directory["message"], "-sigfile", _directory["signature"]]);
        Assert.Contains(result.Code == 0 ? "Verified Successfully" : "Verification Failure", result.Output, StringComparison.Ordinal);
        return result.Code == 0;

        void Add(ReadOnlySpan<byte> bytes)
        {
            AddNumber((uint)bytes.Length);
            message.AddRange(bytes);
        }

        void AddNumber(uint number)
        {
            Span<byte> bytes = stackalloc byte[sizeof(uint)];
            BinaryPrimitives.WriteUInt32LittleEndian(bytes, number);
            message.AddRange(bytes);
        }
    }

    /// <summary>Returns the key of core1 in domain.yaml, where core1 is the first node.</summary>
    private string PinnedKey(string name) =>
        File.ReadLines(_directory["domain/domain.yaml"])
            .First(line => line.StartsWith($"    {name}: ", StringComparison.Ordinal))
            .Split(' ')[^1];

    private static string KeyIn(string pem) =>
        string.Concat(pem.Split('\n').Where(line => !line.StartsWith("-----", StringComparison.Ordinal)));

    private static async Task<string> Openssl(params string[] arguments)
    {
        var result = await Shell.RunAsync("openssl", arguments);
        Assert.Equal((0, ""), (result.Code, result.Error));
        return result.Output;
    }
}
