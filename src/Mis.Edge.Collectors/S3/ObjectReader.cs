using System.Text;
using Massif.Get.Parsers;
using Massif.Mis.Edge.Settings;
using Massif.Storage.Marks;

namespace Massif.Mis.Edge.Collectors.S3;

/// <summary>One version of an object.</summary>
/// <param name="Key">Its key.</param>
/// <param name="Tag">Its entity tag without quotes; empty if it is unknown.</param>
internal sealed record ObjectName(string Key, string Tag)
{
    /// <summary>Gets another key that the announcement may have meant; null if there is none.</summary>
    public string? OtherKey { get; init; }
}

/// <summary>Passes the records of objects to the edge, each with its number in its object as its mark.</summary>
internal sealed class ObjectReader(S3CollectorOptions options, AwsConnection connection)
{
    /// <summary>Returns whether a failure may concern only one object, such as one with another KMS key.</summary>
    public static bool MayConcernOneObject(CollectorException failure) =>
        failure.Reason is CollectorFailure.Authorization or CollectorFailure.Response;

    /// <summary>Passes on all records that can ever be read, and reports the others as a gap. They are not durable yet.</summary>
    /// <exception cref="CollectorException">The object must be read again.</exception>
    public async Task ReadAsync(ObjectName name, ICollectorSink sink, CancellationToken cancel)
    {
        try
        {
            // A URL with such a path could lead out of the bucket.
            if (name.Key.Split('/', '\\').Any(part => part is "." or "..")) throw new ObjectGoneException("has . or .. in its path");
            using var content = new ObjectStream(connection, options.Bucket, name.Key, cancel);
            await content.OpenAsync();
            if (name.Tag.Length > 0 && content.Tag != name.Tag) sink.ReportGap($"{UrlOf(name)} was replaced before it was read");
            await PassOnAsync(name, content, sink, cancel);
        }
        catch (ObjectGoneException) when (name.OtherKey is { } other)
        {
            await ReadAsync(new(other, name.Tag), sink, cancel);
        }
        catch (ObjectGoneException gone)
        {
            sink.ReportGap($"{UrlOf(name)} {gone.Message}, so its records are missing");
        }
    }

    private string UrlOf(ObjectName name) => $"s3://{options.Bucket}/{name.Key}";

    private async Task PassOnAsync(ObjectName name, ObjectStream content, ICollectorSink sink, CancellationToken cancel)
    {
        var origin = SourceMark.OriginOf(options.Name, $"{options.Bucket}/{name.Key}\n{content.Tag}");
        var facts = new MessageFacts { MayHaveHeader = true, Origin = Encoding.UTF8.GetBytes(UrlOf(name)) };
        using var records = new ObjectRecords(content, options.Messages.BytesMax, options.ObjectBytesMax);
        var number = 0L;
        while (!records.HasEnded)
        {
            // The decoders block while they wait for the store, so they get a thread of their own.
            var batch = await Task.Factory.StartNew(records.ReadBatch, cancel, TaskCreationOptions.LongRunning, TaskScheduler.Default);
            foreach (var record in batch) await sink.AddAsync(record, new(origin, ++number), facts, cancel);
        }

        if (records.Damage is { } damage) sink.ReportGap($"{UrlOf(name)} {damage}. Records read before that: {number}");
    }
}
