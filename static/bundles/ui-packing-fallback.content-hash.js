//# allFunctionsCalledOnLoad
import{Deflate as e,Gunzip as p,Gzip as s,Inflate as o}from"../vendor/fflate/fflate.content-hash.js";var m={gzip:{compress:s,decompress:p},"deflate-raw":{compress:e,decompress:o}};export{m as CODERS};
