using Amazon.Runtime;
using Amazon.Runtime.Internal;
using Amazon.S3;

namespace Broadsheet.S3;

/// <summary>
/// Leaves out the parameter <c>x-id</c>, which the SDK adds to its URLs. Amazon does not need it, and some other
/// providers reject it.
/// </summary>
internal sealed class CompatibleS3Client(AWSCredentials credentials, AmazonS3Config config)
    : AmazonS3Client(credentials, config)
{
    protected override void CustomizeRuntimePipeline(RuntimePipeline pipeline)
    {
        base.CustomizeRuntimePipeline(pipeline);
        pipeline.AddHandlerAfter<Marshaller>(new OperationNameRemover());
    }

    private sealed class OperationNameRemover : PipelineHandler
    {
        public override Task<T> InvokeAsync<T>(IExecutionContext context)
        {
            context.RequestContext.Request.SubResources.Remove("x-id");
            return base.InvokeAsync<T>(context);
        }
    }
}
