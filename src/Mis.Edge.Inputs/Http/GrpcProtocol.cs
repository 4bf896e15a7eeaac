using System.Buffers.Binary;
using System.Globalization;
using System.Text;
using Massif.Get.Records;
using Massif.Get.Records.Otlp;
using Microsoft.AspNetCore.Http;

namespace Massif.Mis.Edge.Inputs.Http;

/// <summary>One call of OTLP over gRPC. Sources: "gRPC over HTTP2", and the OTLP specification, "OTLP/gRPC".</summary>
internal sealed class GrpcProtocol : IHttpProtocol
{
    public const string MediaType = "application/grpc";

    private const byte InvalidArgument = 3, ResourceExhausted = 8, Unimplemented = 12, Unavailable = 14, Unauthenticated = 16;
    private const int PrefixBytes = 5; // Whether the message is compressed, and its length.

    // A google.rpc.Status whose detail says how long to wait.
    private static readonly string RetryLater = Convert.ToBase64String([8, Unavailable, .. Field(
        3, [.. Field(1, "type.googleapis.com/google.rpc.RetryInfo"u8), .. Field(2, Field(1, [8, Refusal.RetryAfterSeconds]))])]);

    private readonly List<string> _rejected = [];

    public IReadOnlyList<string> Paths { get; } = ["/opentelemetry.proto.collector.logs.v1.LogsService/Export"];

    public IEnumerable<string> Rejected => _rejected;

    public Refusal? Check(HttpRequest request) => HttpMethods.IsPost(request.Method) && request.Path == Paths[0]
        ? null
        : Refusal.UnknownPath with { Text = "Only the OTLP logs service is implemented" };

    public Task<ReadOnlyMemory<byte>> UnwrapAsync(HttpRequest request, ReadOnlyMemory<byte> body, BodyMemory.Share memory)
    {
        var length = body.Span is [0 or 1, _, _, _, _, ..] ? BinaryPrimitives.ReadUInt32BigEndian(body.Span[1..]) : 0;
        if (length > memory.RequestBytesMax) throw new RefusedRequestException(Refusal.TooLarge(memory.RequestBytesMax));
        if (length != body.Length - PrefixBytes) throw new RefusedRequestException(Refusal.Malformed("Expected one whole gRPC message"));
        return body.Span[0] == 0
            ? Task.FromResult(body[PrefixBytes..])
            : RequestBody.UnpackAsync(body[PrefixBytes..], request.Headers.GrpcEncoding.ToString(), memory);
    }

    public IEnumerable<SentRecord> Read(HttpRequest request, ReadOnlyMemory<byte> body) =>
        RecordEnvelope.Split(OtlpProtobuf.Read(body, _rejected));

    public async Task AcceptAsync(HttpContext context, int count)
    {
        byte[] number = _rejected.Count < 0x80 ? [(byte)_rejected.Count] : [(byte)(_rejected.Count | 0x80), (byte)(_rejected.Count >> 7)];
        var partialSuccess = _rejected is [var cause, ..] ? Field(1, [8, .. number, .. Field(2, Encoding.UTF8.GetBytes(cause))]) : [];
        context.Response.ContentType = MediaType;
        context.Response.AppendTrailer("grpc-status", "0");
        await context.Response.Body.WriteAsync((byte[])[0, 0, 0, 0, (byte)partialSuccess.Length, .. partialSuccess]);
    }

    public Task RefuseAsync(HttpContext context, Refusal refusal, int? number)
    {
        var code = refusal.Status switch
        {
            StatusCodes.Status400BadRequest => InvalidArgument,
            StatusCodes.Status401Unauthorized or StatusCodes.Status403Forbidden => Unauthenticated,
            StatusCodes.Status413PayloadTooLarge => ResourceExhausted, // Clients do not retry it without RetryInfo.
            StatusCodes.Status408RequestTimeout or StatusCodes.Status503ServiceUnavailable => Unavailable,
            _ => Unimplemented,
        };
        var headers = context.Response.Headers;
        (context.Response.StatusCode, headers.ContentType) = (StatusCodes.Status200OK, MediaType);
        headers.GrpcStatus = code.ToString(CultureInfo.InvariantCulture);
        headers.GrpcMessage = string.Concat(refusal.Text.Select(one => one is < ' ' or '%' or > '~' ? '?' : one));
        headers.GrpcAcceptEncoding = "gzip,deflate,zstd,snappy";
        if (code == Unavailable) headers["grpc-status-details-bin"] = RetryLater;
        return Task.CompletedTask;
    }

    /// <summary>Encodes a field of Protocol Buffers with less than 128 bytes.</summary>
    public static byte[] Field(int number, ReadOnlySpan<byte> value) => [(byte)((number << 3) | 2), (byte)value.Length, .. value];
}
