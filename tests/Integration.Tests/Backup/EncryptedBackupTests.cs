using System.Security.Cryptography;
using Massif.Cli;
using Massif.Provisioning;
using Massif.Vault;

namespace Massif.Integration.Tests.Backup;

/// <summary>Encryption, with the program <c>age</c> as the counterpart.</summary>
public sealed class EncryptedBackupTests : IDisposable
{
    private const int Chunk = 64 * 1024;

    private readonly TemporaryDirectory _directory = new();

    public void Dispose() => _directory.Dispose();

    [ToolFact("age")]
    [Trait(Tier.Name, Tier.System)]
    public async Task Age_and_Massif_read_each_other_at_every_chunk_boundary()
    {
        string[] recipients = [await KeyAsync("other"), await KeyAsync("key")];
        foreach (var size in new[] { 0, 1, Chunk - 1, Chunk, Chunk + 1, 3 * Chunk })
        {
            var plain = RandomNumberGenerator.GetBytes(size);
            await File.WriteAllBytesAsync(_directory["ours"], Encrypt(plain, recipients));
            await RunAsync($"age -d -i key ours >plain; age -r {recipients[0]} -r {recipients[1]} plain >theirs");
            Assert.Equal(plain, await File.ReadAllBytesAsync(_directory["plain"]));
            Assert.Equal(plain, Decrypt(await File.ReadAllBytesAsync(_directory["theirs"])));
        }
    }

    [ToolFact("age")]
    [Trait(Tier.Name, Tier.System)]
    public async Task Every_changed_byte_truncation_and_addition_is_rejected()
    {
        string[] recipients = [await KeyAsync("other"), await KeyAsync("key")];
        var (small, large) = (Encrypt([1, 2, 3], recipients), Encrypt(new byte[2 * Chunk], recipients));
        for (var i = 0; i < small.Length; i++)
        {
            Assert.Throws<AgeException>(() => Decrypt(small[..i]));
            Assert.Throws<AgeException>(() => Decrypt([.. small[..i], (byte)(small[i] ^ 1), .. small[(i + 1)..]]));
        }

        Assert.Throws<AgeException>(() => Decrypt(large[..^(Chunk + 16)]));
        Assert.Throws<AgeException>(() => Decrypt([.. large, 0]));
    }

    [ToolFact("age")]
    [Trait(Tier.Name, Tier.System)]
    public async Task A_backup_is_restored_only_with_its_identity()
    {
        Assert.Empty(DomainMaker.Create(_directory["domain"], new() { RulesText = "rules: []\n", Address = "127.0.0.2" }));
        var (recipient, _) = (await KeyAsync("key"), await KeyAsync("other"));
        string[] backup = ["backup", "-c", _directory["domain/nodes/core1/node.yaml"], _directory["ours"], "--encrypt-to"];
        Assert.Equal(2, (await InProcess.RunAsync([.. backup, recipient[..^1] + (recipient[^1] == 'q' ? 'p' : 'q')])).Code);
        Assert.Matches("would not be encrypted", (await InProcess.RunAsync([.. backup[..3], _directory["plain.age"]])).Error);
        Assert.Equal(0, (await InProcess.RunAsync([.. backup, recipient])).Code);
        await RunAsync($"age -d -i key ours >plain; tar -tzf plain key.pem; age -r {recipient} plain >theirs; head -c -1 ours >short");

        Assert.Contains("add --identity", await RestoreAsync("ours", null), StringComparison.Ordinal);
        Assert.Contains("not encrypted to any key", await RestoreAsync("ours", "other"), StringComparison.Ordinal);
        Assert.Contains("line 1 of the identity file", await RestoreAsync("ours", "domain/ca.pem"), StringComparison.Ordinal);
        Assert.Contains("damaged or truncated", await RestoreAsync("short", "key"), StringComparison.Ordinal);
        Assert.Contains("not encrypted with age", await RestoreAsync("plain", "key"), StringComparison.Ordinal);
        Assert.False(Path.Exists(_directory["restored"]));
        Assert.Equal("", await RestoreAsync("theirs", "key"));
        await RunAsync("rm restored/restored && diff -r restored domain/nodes/core1"); // The mark of a restored node.

        File.Delete(_directory["domain/nodes/core1/key.pem"]);
        string[] failing = [.. SelfCommand.Line, .. backup[..3], "-", "--encrypt-to", recipient];
        await Shell.RunAsync("sh", ["-c", "\"$@\" >partial", "sh", .. failing], _directory.Path);
        await RunAsync("test -s partial; ! age -d -i key partial >plain");
    }

    private static byte[] Encrypt(byte[] plain, string[] recipients)
    {
        using var file = new MemoryStream();
        using (var stream = Age.Encrypt(file, [.. recipients.Select(Age.ParseRecipient)])) stream.Write(plain);
        return file.ToArray();
    }

    private byte[] Decrypt(byte[] file)
    {
        using var plain = new MemoryStream();
        using var stream = Age.Decrypt(new MemoryStream(file), Age.ParseIdentities(File.ReadAllText(_directory["key"])));
        stream.CopyTo(plain);
        return plain.ToArray();
    }

    private async Task<string> RestoreAsync(string file, string? identity)
    {
        string[] option = identity is null ? [] : ["--identity", _directory[identity]];
        return (await InProcess.RunAsync(["restore", _directory[file], _directory["restored"], .. option])).Error;
    }

    private Task<string> KeyAsync(string name) => RunAsync($"age-keygen -o {name}; age-keygen -y {name}");

    private async Task<string> RunAsync(string script)
    {
        var result = await Shell.RunAsync("sh", ["-ec", script], _directory.Path);
        Assert.True(result.Code == 0, $"{result}");
        return result.LastLine;
    }
}
