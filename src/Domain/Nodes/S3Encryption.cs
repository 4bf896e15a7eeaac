using Massif.Configuration;

namespace Massif.Domain;

/// <summary>The server-side encryption that the S3 output or the cold tier requests for each object.</summary>
/// <param name="Method">The value of the header, such as <c>aws:kms</c>.</param>
/// <param name="KmsKey">The ID, alias or ARN of the KMS key; null for the one that AWS manages.</param>
public sealed record S3Encryption(string Method, string? KmsKey)
{
    private const int MaxKeyLength = 2048; // As in KMS.

    private static readonly string[] Methods = ["AES256", "aws:kms", "aws:kms:dsse"];

    /// <summary>Reads the keys <c>encryption</c> and <c>kms_key</c>; null for the bucket's default.</summary>
    public static S3Encryption? Read(YamlMap map)
    {
        var method = map.Value("encryption", text => Methods.Contains(text) ? text : null, string.Join(", ", Methods), required: false);
        var key = map.Value("kms_key", KeyOf, "the ID, alias or ARN of a key", required: false);
        if (key is not null && method is null or "AES256") map.Error("kms_key", "requires encryption: aws:kms");
        return method is null ? null : new(method, key);
    }

    private static string? KeyOf(string text) =>
        text.Length is > 0 and <= MaxKeyLength && text.All(c => c is > ' ' and <= '~') ? text : null;
}
