using Massif.Domain;
using Massif.Reb.Protocol;

namespace Massif.Reb.Wire;

/// <summary>The frames of quorum registers. Each body begins with a u64 request ID.</summary>
/// <remarks>
/// A value is its key, u64 generation, u16 writer, u64 revision, i64 expiry, u16 signer, the signature, u16 length and the data.
/// </remarks>
internal static class RegisterFrames
{
    private const int ValueHeaderBytes = Digest.Length + 8 + 2 + 8 + 8 + 2 + StatementSigner.SignatureLength + 2;

    /// <summary>Returns a frame with the key to read, or the value to write.</summary>
    public static byte[] Build(RegisterRequest request)
    {
        var length = request.Value is null ? Digest.Length : LengthOf(request.Value);
        var frame = ReplicaFrames.New(FrameType.RegisterRequest, 8 + length, out var writer);
        writer.UInt64(request.Id);
        if (request.Value is null) writer.Digest(request.Key);
        else Write(ref writer, request.Value);
        return frame;
    }

    /// <summary>Returns a frame with a u8 status and an optional value.</summary>
    public static byte[] Build(RegisterResponse response)
    {
        var length = response.Value is null ? 0 : LengthOf(response.Value);
        var frame = ReplicaFrames.New(FrameType.RegisterResponse, 9 + length, out var writer);
        writer.UInt64(response.Id);
        writer.Byte((byte)response.Status);
        if (response.Value is not null) Write(ref writer, response.Value);
        return frame;
    }

    /// <summary>Returns a frame with an optional key.</summary>
    public static byte[] Build(RegisterPageRequest request)
    {
        var frame = ReplicaFrames.New(FrameType.RegisterPageRequest, request.After is null ? 8 : 8 + Digest.Length, out var writer);
        writer.UInt64(request.Id);
        if (request.After is { } after) writer.Digest(after);
        return frame;
    }

    /// <summary>Returns a frame with a u8 ready flag and the values.</summary>
    public static byte[] Build(RegisterPage page)
    {
        var frame = ReplicaFrames.New(FrameType.RegisterPage, 9 + page.Values.Sum(LengthOf), out var writer);
        writer.UInt64(page.Id);
        writer.Byte(page.IsReady ? (byte)1 : (byte)0);
        foreach (var value in page.Values) Write(ref writer, value);
        return frame;
    }

    public static RegisterRequest? ReadRequest(ReadOnlySpan<byte> body)
    {
        var reader = new WireReader(body);
        var id = reader.UInt64();
        if (reader.Rest.Length == Digest.Length) return new(id, reader.Digest(), null);
        var value = ReadValue(ref reader);
        return reader.OkAndEmpty ? new(id, value.Key, value) : null;
    }

    public static RegisterResponse? ReadResponse(ReadOnlySpan<byte> body)
    {
        var reader = new WireReader(body);
        var (id, status) = (reader.UInt64(), (RegisterStatus)reader.Byte());
        var hasValue = status == RegisterStatus.Higher || (status == RegisterStatus.Read && !reader.Rest.IsEmpty);
        var value = hasValue ? ReadValue(ref reader) : null;
        return reader.OkAndEmpty && Enum.IsDefined(status) ? new(id, status, value) : null;
    }

    public static RegisterPageRequest? ReadPageRequest(ReadOnlySpan<byte> body)
    {
        var reader = new WireReader(body);
        var request = new RegisterPageRequest(reader.UInt64(), reader.Rest.IsEmpty ? null : reader.Digest());
        return reader.OkAndEmpty ? request : null;
    }

    public static RegisterPage? ReadPage(ReadOnlySpan<byte> body)
    {
        var reader = new WireReader(body);
        var (id, ready) = (reader.UInt64(), reader.Byte());
        var values = new List<SignedRegister>();
        while (!reader.Rest.IsEmpty && values.Count < RegisterPage.ValuesMax) values.Add(ReadValue(ref reader));
        return reader.OkAndEmpty && ready <= 1 ? new(id, ready == 1, values) : null;
    }

    public static int LengthOf(SignedRegister value) => ValueHeaderBytes + value.Value.Data.Length;

    public static void Write(ref WireWriter writer, SignedRegister signed)
    {
        var (stamp, expires, data) = signed.Value;
        writer.Digest(signed.Key);
        writer.UInt64(stamp.Generation);
        writer.UInt16(stamp.Writer);
        writer.UInt64(stamp.Revision);
        writer.Int64(expires);
        writer.UInt16(signed.Signer);
        writer.Bytes(signed.Signature.Span);
        writer.UInt16((ushort)data.Length);
        writer.Bytes(data.Span);
    }

    /// <summary>Reads a value, which is meaningless if the reader has failed.</summary>
    public static SignedRegister ReadValue(ref WireReader reader)
    {
        var key = reader.Digest();
        var stamp = new RegisterStamp(reader.UInt64(), reader.UInt16(), reader.UInt64());
        var (expires, signer) = (reader.Int64(), reader.UInt16());
        var signature = reader.Bytes(StatementSigner.SignatureLength).ToArray();
        var length = reader.UInt16();
        if (length > RegisterValue.DataBytesMax) reader.Fail();
        return new(key, new(stamp, expires, reader.Bytes(length).ToArray())) { Signer = signer, Signature = signature };
    }
}
