# One image with every program of the site: docker build -f deploy/Dockerfile -t broadsheet .
#   docker run broadsheet Broadsheet.AllInOne.dll serve   the whole site in one process; without arguments, with samples
#   docker run broadsheet Broadsheet.Storage.dll          one of the five services, or Gateway
#   docker exec CONTAINER broadsheet status               the command line
# deploy/pin-images replaces the tags of the base images by digests. Any image with the ASP.NET runtime, ICU and time
# zones can be the runtime image. This one has no shell and no package manager.
ARG DOTNET_SDK_IMAGE=mcr.microsoft.com/dotnet/sdk:10.0
ARG DOTNET_RUNTIME_IMAGE=mcr.microsoft.com/dotnet/aspnet:10.0-noble-chiseled-extra

FROM --platform=$BUILDPLATFORM $DOTNET_SDK_IMAGE AS build
# No default: it would replace the value that the builder sets for the platform.
ARG TARGETARCH
ARG VERSION=0.5.0
ARG COMMIT=
WORKDIR /source
COPY . .
# AllInOne references all other programs, so its output contains them, and each library once. The code is compiled ahead
# for the image's platform. Debug symbols and libraries for other platforms are left out.
RUN --mount=type=cache,target=/root/.nuget/packages \
    arch=$(echo "$TARGETARCH" | sed s/amd64/x64/) \
    && dotnet publish deploy/AllInOne -c Release -r "linux-$arch" --self-contained false -o /app -v quiet \
       -p:PublishReadyToRun=true -p:NativeVips="NetVips.Native.linux-$arch" \
       -p:Version="$VERSION" -p:SourceRevisionId="$COMMIT" \
    && find /app -name '*.pdb' -delete && mkdir /data /backups && cp LICENSE /app/

FROM $DOTNET_RUNTIME_IMAGE
ARG VERSION=0.5.0
ARG COMMIT=
LABEL org.opencontainers.image.title="Broadsheet" \
      org.opencontainers.image.description="A news platform: its services and their gateway" \
      org.opencontainers.image.licenses="Apache-2.0" \
      org.opencontainers.image.version="$VERSION" \
      org.opencontainers.image.revision="$COMMIT"
ENV Data=/data ASPNETCORE_HTTP_PORTS=8080 PATH=/app:$PATH
WORKDIR /app
# A new volume takes the owner of the folder that it is mounted on.
COPY --from=build --chown=1654:1654 /data /data
COPY --from=build --chown=1654:1654 /backups /backups
COPY --from=build /app ./
USER 1654
EXPOSE 8080
# Every program listens on port 8080, so one command checks them all.
HEALTHCHECK --interval=15s --timeout=10s --retries=3 --start-period=120s \
  CMD ["dotnet", "Broadsheet.Gateway.dll", "--health"]
ENTRYPOINT ["dotnet"]
CMD ["Broadsheet.AllInOne.dll"]
